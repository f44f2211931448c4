package org.candour.application.publication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseService;
import org.candour.application.command.TenantUser;
import org.candour.application.request.QueryRunner;
import org.candour.application.request.RequestContext;
import org.candour.application.store.CaseRow;
import org.candour.application.store.Ids;
import org.candour.application.store.ReadKind;
import org.candour.application.store.publication.ReleaseRow;
import org.candour.document.inspect.InspectedText;
import org.candour.document.inspect.TextBlock;
import org.candour.document.inspect.TextLocation;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;

/**
 * Searches the public part of a meeting for the details of the cases that have been on its body's
 * agendas. It uses only the cases that the user may read, since a match reveals the detail.
 */
record MeetingSearch(QueryRunner queries, TenantUser user, String body) {
  private static final int MOST_CASES = 100;

  Optional<ReleaseSearch> of(
      ReleaseRow release, Function<ReleaseRow.PublicFile, InspectedText> reader) {
    return queries
        .find(user, ReadKind.MEETING, this::references)
        .map(references -> search(new IdentifierSearch(identifiers(references)), release, reader));
  }

  /** Returns the most recently listed cases. */
  private Optional<List<String>> references(RequestContext request) {
    if (!request.caller().inBusinessUnit()) {
      return Optional.empty();
    }
    return Optional.of(
        request.data().journal(JournalSubject.ofBody(body), Ids.ofBody(body)).entries().stream()
            .sorted(Comparator.comparingLong(JournalEntry::place).reversed())
            .flatMap(entry -> caseOf(entry.what()).stream())
            .distinct()
            .flatMap(id -> request.tx().cases().byId(request.partnership(), id).stream())
            .filter(row -> request.open(row).isPresent())
            .limit(MOST_CASES)
            .map(CaseRow::reference)
            .toList());
  }

  private static Optional<String> caseOf(JournalEvent event) {
    if (event instanceof AgendaEvent.ItemListed listed) {
      return Optional.of(listed.caseId());
    }
    return event instanceof BusinessEvent.ItemRaised raised ? raised.caseId() : Optional.empty();
  }

  private CaseIdentifiers identifiers(List<String> references) {
    CaseIdentifiers all = CaseIdentifiers.none();
    for (String reference : references) {
      queries
          .ofCase(
              user,
              ReadKind.CASE,
              reference,
              (request, opened) ->
                  Optional.of(
                      CaseIdentifiers.of(
                          reference,
                          CaseService.currentView(request, opened).history(),
                          request.caller().framework().agencies())))
          .ifPresent(all::addAll);
    }
    return all;
  }

  private static ReleaseSearch search(
      IdentifierSearch search,
      ReleaseRow release,
      Function<ReleaseRow.PublicFile, InspectedText> reader) {
    List<ReleaseSearch.Part> parts = new ArrayList<>();
    parts.add(
        ReleaseSearch.part(
            "Text of the public page",
            search,
            List.of(TextBlock.of(TextLocation.BODY, release.summary())),
            Map.of()));
    for (ReleaseRow.PublicFile paper : release.files()) {
      InspectedText text = reader.apply(paper);
      parts.add(ReleaseSearch.part(paper.label(), search, text.blocks(), text.unchecked()));
    }
    return new ReleaseSearch(parts, List.of());
  }
}
