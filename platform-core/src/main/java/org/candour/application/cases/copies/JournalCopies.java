package org.candour.application.cases.copies;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.StoredNames;
import org.candour.application.common.journal.PersonalValueEraser;
import org.candour.application.common.journal.Remainder;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.ServiceEntries;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Sentence;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.retention.MeetingRecords;
import org.candour.engine.retention.RetentionStatus;

/**
 * The copies in one journal. A value cannot be edited, so it is erased and a correction restores
 * the rest of its text.
 */
final class JournalCopies {
  private static final Map<String, Value> REASON =
      Map.of(RetentionEvent.REASON, new Value.Text("It repeated data that has been erased."));

  private final List<JournalEntry> journal;
  private final String where;
  private final Set<Erasure> chosen;
  private final Set<Erasure> erased = new LinkedHashSet<>();
  private final List<JournalEvent> corrections = new ArrayList<>();
  private final Set<Copy> listed = new LinkedHashSet<>();

  /** Decides what is left of one answer. */
  interface Rule {
    Value apply(JournalEvent event, Erasure answer, Value value);
  }

  /**
   * Finds the copies.
   *
   * @param chosen the values that the erasure itself names
   */
  JournalCopies(List<JournalEntry> journal, String where, Set<Erasure> chosen, Rule rule) {
    this.journal = journal;
    this.where = where;
    this.chosen = chosen;
    for (JournalEntry entry : journal) {
      for (Erasure answer : RetentionStatus.personal(entry)) {
        if (!chosen.contains(answer) && entry.event().attachedFile().isEmpty()) {
          Value left = rule.apply(original(entry).event(), answer, valueOf(answer));
          if (!left.equals(valueOf(answer))) {
            add(entry, answer, left);
          }
        }
      }
    }
    addPrintedReports();
  }

  private JournalEntry entry(long sequence) {
    return journal.get((int) sequence - 1);
  }

  private Value valueOf(Erasure answer) {
    return entry(answer.place())
        .event()
        .answers()
        .getOrDefault(answer.field(), new Value.Erased())
        .open();
  }

  private JournalEntry original(JournalEntry entry) {
    return entry.event() instanceof Corrected correction ? entry(correction.sequence()) : entry;
  }

  private void add(JournalEntry entry, Erasure answer, Value left) {
    long sequence = entry.correctedAt(answer.field());
    boolean superseded =
        journal.stream()
            .anyMatch(
                later ->
                    later.sequence() > entry.sequence()
                        && later.event() instanceof Corrected correction
                        && correction.sequence() == sequence
                        && correction.field().equals(answer.field()));
    boolean whole =
        superseded
            || left instanceof Value.Erased
            || left.displayText().equals(Value.Erased.MARKER);
    String label = label(original(entry).event());
    if (list(
        entry,
        superseded ? label + ", earlier wording" : label,
        whole ? Copy.Fate.ERASED : Copy.Fate.REDACTED)) {
      erased.add(answer);
      if (!whole) {
        corrections.add(Remainder.correction(entry, answer, left));
      }
    }
  }

  private static String label(JournalEvent event) {
    if (event instanceof ReportEvent.ReportFiguresFrozen) {
      return "Quotation in the report";
    }
    if (event instanceof ReviewEvent.ReviewOpened) {
      return "Referral";
    }
    if (event instanceof ProgressEvent.StepDone done) {
      return done.agency().isPresent() ? "An agency’s return or reply" : "Answers given for a task";
    }
    if (event instanceof DisclosureEvent.MatchesConfirmed) {
      return "Reason for sharing identifying words";
    }
    return Sentence.capitalise(Sentence.ofId(StoredNames.of(event.getClass())));
  }

  /**
   * The document that was sent for approval prints the sections and quotations recorded up to then.
   */
  private void addPrintedReports() {
    Set<Long> changed =
        Stream.concat(chosen.stream(), erased.stream())
            .map(answer -> original(entry(answer.place())).sequence())
            .collect(Collectors.toSet());
    Map<String, Long> sections = new HashMap<>();
    boolean audit = journal.stream().anyMatch(entry -> entry.event() instanceof AuditEvent);
    boolean listedChanged = false;

    for (JournalEntry entry : journal) {
      listedChanged |=
          audit && changed.contains(entry.sequence()) && isListedInAuditReport(entry.event());
      if (entry.event() instanceof ReportEvent.ReportSectionSaved saved) {
        sections.put(saved.section(), entry.sequence());
      } else if (entry.event() instanceof ReportEvent.ReportFiguresFrozen
          && (changed.contains(entry.sequence())
              || listedChanged
              || !Collections.disjoint(changed, sections.values()))) {
        ReportQuotations.printedAs(entry, journal)
            .filter(
                file ->
                    !changed.contains(file.sequence()) && !RetentionStatus.personal(file).isEmpty())
            .ifPresent(file -> addFile(file, "Stored PDF of the report"));
      }
    }
  }

  private static boolean isListedInAuditReport(JournalEvent event) {
    return event instanceof ReviewEvent.ReviewOpened
        || event instanceof AuditEvent.AuditQuestionsSet
        || event instanceof LearningEvent.FindingRecorded
        || event instanceof ProposalEvent
        || event instanceof ActionPlanEvent;
  }

  void eraseFiles(Predicate<JournalEvent> isCopy, Function<JournalEntry, String> title) {
    files(isCopy).forEach(file -> addFile(file, title.apply(file) + ", wherever it is shown"));
  }

  /** Lists the entries that keep a word which only a person can tell from the erased name. */
  void listDoubts(BiPredicate<JournalEvent, String> inDoubt) {
    for (JournalEntry entry : journal) {
      JournalEvent event = original(entry).event();
      if (entry.event().attachedFile().isEmpty()
          && RetentionStatus.personal(entry).stream()
              .filter(answer -> !chosen.contains(answer))
              .map(this::valueOf)
              .flatMap(ReportQuotations::texts)
              .anyMatch(text -> inDoubt.test(event, text))) {
        list(
            entry,
            label(event)
                + ". It has a word that may be the name or an ordinary word. If it is the name, erase that answer too",
            Copy.Fate.KEPT);
      }
    }
  }

  void listFiles(Predicate<JournalEvent> mayBeCopy) {
    files(mayBeCopy).forEach(file -> list(file, "Attached file", Copy.Fate.UPLOADED));
  }

  private List<JournalEntry> files(Predicate<JournalEvent> wanted) {
    return journal.stream()
        .filter(entry -> entry.event().attachedFile().isPresent())
        .filter(
            entry ->
                RetentionStatus.personal(entry).stream()
                    .anyMatch(answer -> !chosen.contains(answer) && !erased.contains(answer)))
        .filter(entry -> wanted.test(entry.event()))
        .toList();
  }

  private void addFile(JournalEntry file, String label) {
    if (list(file, label, Copy.Fate.ERASED)) {
      ErasureCommand.Erase command =
          new ErasureCommand.Erase(
              List.of(new ErasureCommand.Erase.Answer(file.sequence(), AttachedFile.HASH)), "");
      PersonalValueEraser.toEvent(command, journal).erased().stream()
          .filter(
              answer ->
                  !chosen.contains(answer)
                      && RetentionStatus.personal(entry(answer.place())).contains(answer))
          .forEach(erased::add);
    }
  }

  /** Lists a copy, and returns whether it can be erased. */
  private boolean list(JournalEntry entry, String label, Copy.Fate fate) {
    Copy.Fate outcome = isHeld(entry) ? Copy.Fate.ON_HOLD : fate;
    if (ReleaseStatus.all(journal).stream()
        .flatMap(release -> release.live().stream())
        .anyMatch(
            edition ->
                edition.content().number() == entry.sequence()
                    || edition.content().event().files().contains(entry.sequence()))) {
      outcome = Copy.Fate.PUBLISHED;
    }
    listed.add(new Copy(where + ", entry " + entry.sequence() + ": " + label, outcome));
    return outcome == fate;
  }

  private boolean isHeld(JournalEntry entry) {
    return entry.subject().kind() == JournalSubject.Kind.CASE
        ? RetentionStatus.hold(journal).isPresent()
        : MeetingRecords.in(journal).values().stream()
            .anyMatch(
                meeting -> meeting.contains(entry) && RetentionStatus.hold(meeting).isPresent());
  }

  Set<Copy> listed() {
    return listed;
  }

  /** Returns the texts that the journal will no longer hold. */
  Set<String> lostTexts() {
    return Stream.concat(chosen.stream(), erased.stream())
        .map(this::valueOf)
        .flatMap(ReportQuotations::texts)
        .map(String::strip)
        .collect(Collectors.toSet());
  }

  boolean erasesAny() {
    return !erased.isEmpty();
  }

  /** The entries are the service's, because their author could read them. */
  void erase(RequestContext request, String id) {
    if (erased.isEmpty()) {
      return;
    }
    JournalSubject subject = journal.get(0).subject();
    List<JournalEvent> events =
        new ArrayList<>(List.of(new ErasureEvent.ValuesErased(List.copyOf(erased), REASON)));
    events.addAll(corrections);
    ServiceEntries entries =
        new ServiceEntries(request.partnership(), request.tx(), request.data(), request.now());
    entries.append(subject, id, request.data().journal(subject, id), events);
    request.data().eraseValues(id, journal, events, request.now());
    if (subject.kind() == JournalSubject.Kind.CASE) {
      entries.reproject(id, request.data().journal(subject, id));
    }
  }
}
