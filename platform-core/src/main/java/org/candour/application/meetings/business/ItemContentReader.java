package org.candour.application.meetings.business;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.engine.access.OutstandingDeclarations;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.meetings.Handover;
import org.candour.engine.meetings.HandoverContent;

/**
 * Reads what was passed to a body with its agenda items. Members need not be able to open the case,
 * so its text goes through the disclosure check each time, and a match is left out for everyone.
 */
record ItemContentReader(RequestContext request, BusinessAgenda agenda) {

  private static final String WITHHELD = "[Not shown, because it may identify a person.]";
  private static final HandoverContent.Section WITHDRAWN =
      new HandoverContent.Section(
          "Withdrawn", List.of(new HandoverContent.Line("", "This was passed on by mistake.")));

  private static final HandoverContent.Section UNDECLARED =
      new HandoverContent.Section(
          "Not shown yet",
          List.of(new HandoverContent.Line("", "Open the case and make your declarations first.")));

  private record Passed(List<HandoverContent.Section> sections, Instant at) {
    Map<String, Instant> quotations() {
      return sections.stream()
          .flatMap(section -> section.lines().stream())
          .map(HandoverContent.Line::quoted)
          .filter(text -> !text.isEmpty())
          .distinct()
          .collect(Collectors.toMap(text -> text, text -> at));
    }
  }

  /** Returns the content by item id. The caller has checked that the user may see the items. */
  Map<String, List<ItemContent>> of(List<BusinessItem> items) {
    Map<String, List<HandoverContent.Section>> passed = new HashMap<>();
    Set<String> matched = new HashSet<>();
    Map<String, Instant> passedAt = new HashMap<>();
    for (BusinessItem item : items) {
      item.caseId()
          .filter(id -> Handover.raised(item))
          .flatMap(id -> request.caseById(id))
          .ifPresent(
              row -> {
                LoadedCase loaded = request.load(row);
                Passed content =
                    mustDeclare(row, loaded)
                        ? new Passed(List.of(UNDECLARED), request.now())
                        : passed(item, loaded);
                passedAt.putAll(content.quotations());
                CaseIdentifiers own =
                    request.data().cases().identifiersIn(row, loaded.journal().entries());
                matched.addAll(
                    matches(
                        content.quotations(),
                        SearchScope.of(
                            Map.of(row, own.ofPeople(row.reference())), SearchScope.Others.NONE)));
                passed.put(item.id(), content.sections());
              });
    }
    matched.addAll(matches(passedAt, SearchScope.of(Map.of(), SearchScope.Others.PEOPLE)));

    Map<String, List<ItemContent>> content = new HashMap<>();
    passed.forEach(
        (id, sections) ->
            content.put(id, sections.stream().map(section -> checked(section, matched)).toList()));
    return content;
  }

  /** Only those who can open a case are asked for its declarations. */
  private boolean mustDeclare(CaseRow row, LoadedCase loaded) {
    return !OutstandingDeclarations.by(request.person(), loaded.caseFile(), loaded.assessment())
            .isEmpty()
        && request.hasAccess(row.id());
  }

  /** A duty that is done again before the meeting updates its item, but not an earlier pack. */
  private Passed passed(BusinessItem item, LoadedCase loaded) {
    List<Handover> all = Handover.in(loaded.assessment(), loaded.journal().entries());
    Optional<Handover> raising =
        all.stream().filter(handover -> handover.itemId().equals(item.id())).findFirst();
    if (raising.isEmpty()) {
      return new Passed(List.of(), request.now());
    }
    Set<String> otherItems =
        agenda.all().stream()
            .map(BusinessItem::id)
            .filter(id -> !id.equals(item.id()))
            .collect(Collectors.toSet());
    return all.stream()
        .filter(raising.get()::isSameStepAs)
        .filter(handover -> handover.entry().sequence() >= raising.get().entry().sequence())
        .filter(handover -> !handover.entry().entry().metadata().recorded().isAfter(agenda.asAt()))
        .takeWhile(handover -> !otherItems.contains(handover.itemId()))
        .filter(handover -> handover.entry().isActive() && loaded.assessment().mistake().isEmpty())
        .reduce((earlier, later) -> later)
        .map(
            latest ->
                new Passed(
                    new HandoverContent(latest, loaded.journal().entries(), request.framework())
                        .sections(),
                    latest.entry().entry().metadata().recorded()))
        .orElse(new Passed(List.of(WITHDRAWN), request.now()));
  }

  private List<String> matches(Map<String, Instant> passedAt, SearchScope scope) {
    List<String> texts = List.copyOf(passedAt.keySet());
    if (texts.isEmpty()) {
      return List.of();
    }
    List<DisclosureCheck.Matches> found =
        new DisclosureCheck(request)
            .search(texts, scope, text -> passedAt.getOrDefault(text, Instant.MAX));
    return IntStream.range(0, texts.size())
        .filter(index -> !found.get(index).isEmpty())
        .mapToObj(texts::get)
        .toList();
  }

  private static ItemContent checked(HandoverContent.Section section, Set<String> matched) {
    return new ItemContent(
        section.heading(), section.lines().stream().map(line -> text(line, matched)).toList());
  }

  private static String text(HandoverContent.Line line, Set<String> matched) {
    String quoted = matched.contains(line.quoted()) ? WITHHELD : line.quoted();
    return quoted.isEmpty() || line.detail().isEmpty()
        ? quoted + line.detail()
        : quoted + " (" + line.detail() + ")";
  }

  /** Enters the user in the access log of each case whose content these items show. */
  static void logAccess(RequestContext request, Stream<BusinessItem> shown) {
    shown
        .filter(Handover::raised)
        .flatMap(item -> item.caseId().stream())
        .distinct()
        .forEach(id -> request.logAccess(ReadKind.MEETING, id));
  }
}
