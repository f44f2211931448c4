package org.candour.application.common.disclosure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.identifiers.Hit;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.request.CaseLoader;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.ReadableProtections;
import org.candour.application.common.request.SavedTexts;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.Verdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.AtInstant;
import org.candour.engine.access.EventTraits;
import org.candour.engine.access.Reach;
import org.candour.engine.protections.MaskedEdit;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.Proposal;

/**
 * Applies the {@link DisclosureCheck} to every entry on its way into a case's, a matter's or a
 * body's journal.
 *
 * <p>A new kind of entry is checked once it has a {@code Reach} in {@code EventTraits}. {@code
 * WaysOutTest} fails for a new class that writes to a journal or to the public page.
 *
 * @param edited the texts that have regained withheld words, of which only the rest is checked
 */
public record DisclosureGate(CommandContext context, List<MaskedEdit.Text> edited) {
  /** The remedy for a match. */
  public static final String REMEDY =
      "Remove these words, or give a reason why they can be shared.";

  private static final String UNREAD_REMEDY =
      "Attach a complete copy, or read the file yourself and give a reason why it can be shared.";

  private static final int MAX_QUOTED = 20;

  public DisclosureGate(CommandContext context) {
    this(context, List.of());
  }

  /** Whether a refusal with this remedy is lifted by a reason, which a page should then ask for. */
  public static boolean asksForReason(String remedy) {
    return remedy.equals(REMEDY) || remedy.equals(UNREAD_REMEDY);
  }

  /**
   * Returns the entries to append: those given and, if they have matches, the caller's
   * confirmation. Rolls back if there is none.
   *
   * @param row the case or matter, if the journal belongs to one that exists
   */
  public List<JournalEntry> pass(
      Optional<CaseRow> row, List<JournalEntry> journal, List<JournalEntry> added) {
    SharedTexts texts = new SharedTexts(context.request(), row, Journal.of(journal).plus(added));
    DisclosureCheck check = new DisclosureCheck(context.request());
    Map<SharedPassage, List<Hit>> shown = new LinkedHashMap<>();
    for (JournalEntry entry : added) {
      noteSaved(texts, entry);
      for (SharedPassage passage : passages(texts, entry)) {
        boolean announced = EventTraits.of(entry.event()).reach() == Reach.ANNOUNCED;
        DisclosureCheck.Matches matches =
            (announced ? new DisclosureCheck(context.request(), Actor.SERVICE.person()) : check)
                .search(passage.text(), passage.scope());
        if (!announced && matches.restricted()) {
          throw restricted(passage);
        }
        // A case withholds a related case's address from its own text, but nothing else does.
        if (!texts.isCase()
            && entry.event().attachedFile().isEmpty()
            && !matches.hiding().isEmpty()) {
          throw RollbackException.refused(
              new RestrictedTextRefusal(context.request())
                  .ofPlaces(passage.field(), passage.text(), matches.hiding()));
        }
        matches.closed().keySet().forEach(caseId -> refer(entry, caseId));
        List<Hit> hits = texts.unconfirmed(passage, matches.shown());
        if (!hits.isEmpty()) {
          if (row.isPresent() && entry.event().attachedFile().isEmpty()) {
            refuseIfWithheld(row.get(), passage);
          }

          shown.put(passage, hits);
        } else if (isUnreadFile(entry, passage)) {
          shown.put(passage, List.of());
        }
      }
    }
    row.ifPresent(found -> checkEarlierTexts(found, journal, texts));
    added.forEach(
        entry ->
            texts.reportSignedOffBy(entry).ifPresent(report -> checkReceivedReport(texts, report)));
    row.ifPresent(found -> checkSignOffs(found, texts, added, shown));
    if (shown.isEmpty()) {
      return added;
    }
    String reason = context.options().matchReason().orElseThrow(() -> refusal(shown));
    return Stream.concat(
            added.stream(), Stream.of(confirmation(added.get(added.size() - 1), shown, reason)))
        .toList();
  }

  private boolean isUnreadFile(JournalEntry entry, SharedPassage passage) {
    return passage.field().equals("file")
        && entry
            .event()
            .attachedFile()
            .filter(file -> context.fileTexts().isIncomplete(context.request(), file.id()))
            .isPresent();
  }

  /** The street of a hidden address is withheld whatever reason is given, so none is asked for. */
  private void refuseIfWithheld(CaseRow row, SharedPassage passage) {
    if (!new ReadableProtections(context.request(), context.person())
        .in(row.id())
        .onlyAddresses()
        .in(passage.text())
        .isEmpty()) {
      throw restricted(passage);
    }
  }

  private RollbackException restricted(SharedPassage passage) {
    return RollbackException.refused(
        new RestrictedTextRefusal(context.request())
            .of(Reason.Kind.INPUT, passage.field(), "This", passage.text(), passage.scope()));
  }

  /** Whether text in a field of a new entry would be refused, or need a reason to be shared. */
  public boolean stops(CaseRow row, Journal journal, String field, String text) {
    SearchScope scope =
        new SharedTexts(context.request(), Optional.of(row), journal).scope(journal.get(0), field);
    DisclosureCheck.Matches matches = new DisclosureCheck(context.request()).search(text, scope);
    return matches.restricted() || !matches.shown().isEmpty();
  }

  /** Adds the matches in any draft that is signed off to those that need a reason. */
  private void checkSignOffs(
      CaseRow row,
      SharedTexts texts,
      List<JournalEntry> added,
      Map<SharedPassage, List<Hit>> shown) {
    SignOffCheck signOffs = new SignOffCheck(context.request(), row, texts.journal());
    for (JournalEntry entry : added) {
      for (SharedPassage draft : signOffs.signedOffBy(entry, context.fileTexts())) {
        List<Hit> hits =
            new DisclosureCheck(context.request()).search(draft.text(), draft.scope()).shown();
        if (entry.effective() && !hits.isEmpty()) {
          shown.put(draft, hits);
        }
      }
    }
  }

  /** The minutes of a case's item are stored under the item's id. */
  private void noteSaved(SharedTexts texts, JournalEntry entry) {
    SavedTexts saved = context.data().savedTexts();
    if (entry.subject().kind() == JournalSubject.Kind.CASE) {
      saved.add(entry.subject().id(), entry, field -> true);
    } else {
      texts
          .events(AgendaEvent.ItemListed.class)
          .filter(item -> entry.event().answers().containsKey(item.item()))
          .forEach(item -> saved.add(item.caseId(), entry, item.item()::equals));
    }
  }

  private List<SharedPassage> passages(SharedTexts texts, JournalEntry entry) {
    List<SharedPassage> passages = new ArrayList<>(texts.in(entry));
    passages.replaceAll(this::asTyped);
    if (entry.event().attachedFile().isPresent() && texts.includes(entry.event())) {
      String text =
          context
              .fileTexts()
              .of(context.request(), entry.event().attachedFile().get().id())
              .orElseThrow(() -> new IllegalStateException("A shared file was not read"));
      passages.add(
          new SharedPassage(entry.sequence(), "file", 0, text, texts.scope(entry, "file")));
    }
    return passages;
  }

  private SharedPassage asTyped(SharedPassage passage) {
    String typed =
        edited.stream()
            .filter(text -> text.whole().equals(passage.text()))
            .map(MaskedEdit.Text::typed)
            .findFirst()
            .orElse(passage.text());
    return new SharedPassage(
        passage.sequence(), passage.field(), passage.row(), typed, passage.scope());
  }

  /** A detail that is added to a case may be in text that it has already shared. */
  private void checkEarlierTexts(CaseRow row, List<JournalEntry> before, SharedTexts after) {
    CaseLoader cases = context.data().cases();
    List<JournalEntry> added = after.journal().subList(before.size(), after.journal().size());
    if (before.stream().anyMatch(entry -> after.includes(entry.event()))
        && !cases.identifiersIn(row, added).equals(cases.identifiersIn(row, List.of()))) {
      after.current().stream()
          .filter(entry -> entry.sequence() <= before.size() && after.namesOwnCase(entry))
          .forEach(entry -> refer(entry, row.id()));
    }
  }

  /**
   * Whatever reason was given at sign-off, the business unit is told of matches in a report that a
   * body receives without reading the case.
   */
  private void checkReceivedReport(SharedTexts texts, JournalEntry report) {
    context
        .fileTexts()
        .of(context.request(), report.event().attachedFile().orElseThrow().id())
        .ifPresent(
            text ->
                new DisclosureCheck(context.request(), Actor.SERVICE.person())
                    .search(text, texts.scope(report, "file"))
                    .closed()
                    .keySet()
                    .forEach(caseId -> refer(report, caseId)));
  }

  private void refer(JournalEntry entry, String caseId) {
    String id = entry.subject().id();
    boolean ofBody = entry.subject().kind() == JournalSubject.Kind.BODY;
    context
        .repository(DisclosureRepository.class)
        .add(
            context.partnership(),
            new DisclosureRepository.Task(
                ofBody ? Ids.ofBody(id) : id, entry.sequence(), caseId, ofBody ? id : "", ""));
  }

  private static RollbackException refusal(Map<SharedPassage, List<Hit>> shown) {
    Set<Reason> reasons = new LinkedHashSet<>();
    shown.forEach(
        (passage, hits) -> {
          if (hits.isEmpty()) {
            reasons.add(
                Reason.input(
                        passage.field(),
                        "Candour could not read this file to its end, so it may identify a person to people who cannot read their case.")
                    .withRemedy(UNREAD_REMEDY));
            return;
          }
          String risk =
              hits.stream().anyMatch(hit -> hit.kind() == IdentifierKind.RESTRICTED)
                  ? "This may identify a person, give part of a hidden address, or quote an answer that an agency has restricted: "
                  : "This may identify a person to people who cannot read their case: ";
          reasons.add(
              Reason.input(passage.field(), risk + listed(hits, passage.text()))
                  .withRemedy(REMEDY));
        });
    return RollbackException.refused(List.copyOf(reasons));
  }

  /** Lists the words of some matches, to end a message. */
  public static String listed(List<Hit> hits, String text) {
    List<String> words = hits.stream().map(hit -> "“" + hit.in(text) + "”").distinct().toList();
    String more =
        words.size() > MAX_QUOTED ? " There are " + (words.size() - MAX_QUOTED) + " more." : "";
    return Sentence.and(words.stream().limit(MAX_QUOTED).toList()) + "." + more;
  }

  /** Returns the entry that confirms matches, to follow the given one. */
  JournalEntry confirmation(
      JournalEntry last, Map<SharedPassage, List<Hit>> matches, String reason) {
    if (TextInput.length(reason) > FieldKind.LONGEST_NARRATIVE) {
      throw RollbackException.refused(
          Reason.input("matchReason", "The reason must be 20,000 characters or fewer.")
              .withRemedy(REMEDY));
    }
    JournalEvent event =
        new DisclosureEvent.MatchesConfirmed(
            matches.keySet().stream().map(SharedPassage::sequence).distinct().toList(),
            matches.entrySet().stream()
                .flatMap(match -> match.getValue().stream().map(match.getKey()::position))
                .toList(),
            Map.of(DisclosureEvent.MatchesConfirmed.REASON, new Value.Text(reason)));
    Proposal now = context.proposal(List.of()).notBefore(List.of(last));
    return new JournalEntry(
        last.subject(),
        last.sequence() + 1,
        new EntryMetadata(
            new AtInstant(now.now()),
            now.now(),
            now.by(),
            EntryBasis.ACT,
            context.caller().framework().version(),
            context.data().calendar().version()),
        event,
        Verdict.plain());
  }
}
