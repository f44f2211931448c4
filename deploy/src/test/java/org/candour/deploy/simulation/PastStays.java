package org.candour.deploy.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/**
 * Checks that each act only adds to a case. A completed step keeps its date, outcome, due dates and
 * verdicts, a report keeps its dates, and an overdue return is not excused.
 */
final class PastStays implements Observer {
  /** The only entries that may change what was already true. */
  private static final List<Class<? extends JournalEvent>> PUT_RIGHT =
      List.of(
          CorrectionEvent.Corrected.class,
          FamilyEvent.SubjectWithdrawn.class,
          PublicationEvent.ReleaseWithdrawn.class,
          ErasureEvent.class);

  private static final Pattern DATE = Pattern.compile("\\d{1,2} \\p{Lu}\\p{Ll}+ \\d{4}");

  private final World world;
  private final boolean readsReports;
  private final Map<String, Past> pasts = new HashMap<>();
  private final List<String> changes = new ArrayList<>();

  /** One time that a step was done. A notice can be owed more than once. */
  private record Completion(String review, String step, EventTime when) {}

  private record Past(
      int entries,
      Map<Completion, Set<String>> steps,
      Set<String> reportDates,
      List<StepDeadline> overdue) {}

  /**
   * @param readsReports whether to draft each report after every act, which is slow
   */
  PastStays(World world, boolean readsReports) {
    this.world = world;
    this.readsReports = readsReports;
  }

  /** Returns each change to the past so far. */
  List<String> changes() {
    return List.copyOf(changes);
  }

  @Override
  public void changed(CaseState state) {
    List<JournalEntry> journal = state.file().journal();
    Past before = pasts.get(state.reference());
    boolean unwritten = before != null && before.entries() == journal.size();
    Past now =
        new Past(
            journal.size(),
            completions(state),
            unwritten ? before.reportDates() : reportDates(state),
            returnsIn(StepDeadline.State.OVERDUE, state));
    pasts.put(state.reference(), now);
    if (before == null) {
      return;
    }
    List<JournalEvent> since =
        journal.stream().skip(before.entries()).map(JournalEntry::event).toList();
    if (since.stream().anyMatch(PastStays::putsRight)) {
      return;
    }
    String after =
        "%s after %s: "
            .formatted(
                state.reference(),
                since.stream().map(event -> event.getClass().getSimpleName()).distinct().toList());
    before.overdue().stream()
        .filter(due -> isExcused(due, state, before.entries()))
        .forEach(due -> changes.add(after + due.responsibleParty() + " is no longer late"));
    boolean sentBack = false;
    for (Completion done : before.steps().keySet()) {
      Set<String> was = before.steps().get(done);
      Set<String> is = now.steps().getOrDefault(done, Set.of());
      if (is.containsAll(was) || (is.isEmpty() && isRepeated(state, done))) {
        continue;
      }
      if (isSentBack(state, done, since)) {
        sentBack = true;
      } else {
        changes.add(after + done + " was " + was + ", and is " + is);
      }
    }
    if (!sentBack && !takesInCorrection(journal.subList(0, before.entries()), since)) {
      before.reportDates().stream()
          .filter(date -> !now.reportDates().contains(date))
          .forEach(date -> changes.add(after + "the report no longer has " + date));
    }
  }

  private static List<StepDeadline> returnsIn(StepDeadline.State wanted, CaseState state) {
    return state
        .assessment()
        .steps()
        .flatMap(step -> step.due().stream())
        .filter(due -> due.agency().isPresent() && due.state() == wanted)
        .toList();
  }

  /** An act that is reported afterwards may have closed the request before its date. */
  private static boolean isExcused(StepDeadline overdue, CaseState state, int earlierEntries) {
    Instant end = overdue.dueBefore().orElseThrow();
    return state.file().journal().known().stream()
            .skip(earlierEntries)
            .noneMatch(entry -> entry.happened().start().isBefore(end))
        && returnsIn(StepDeadline.State.NO_LONGER_ASKED, state).stream()
            .anyMatch(due -> due.review().equals(overdue.review()) && due.covers(overdue));
  }

  private static boolean putsRight(JournalEvent event) {
    return PUT_RIGHT.stream().anyMatch(kind -> kind.isInstance(event));
  }

  /** A report that is with its signer is fixed, so a correction shows only in its next version. */
  private static boolean takesInCorrection(List<JournalEntry> earlier, List<JournalEvent> since) {
    boolean submitted = false;
    boolean corrected = false;
    for (JournalEntry entry : earlier) {
      boolean submission = entry.event() instanceof ReportEvent.ReportSubmitted;
      submitted |= submission;
      corrected = !submission && (corrected || putsRight(entry.event()));
    }
    return submitted && corrected && since.stream().anyMatch(ReportEvent.class::isInstance);
  }

  /** A step that is done for each person, agency, action or period shows only its latest turn. */
  private static boolean isRepeated(CaseState state, Completion done) {
    return status(state, done)
        .map(StepStatus::step)
        .filter(
            step ->
                step.items().forEach().isPresent()
                    || step.items().anyNumberOfTimes()
                    || step.items().reportsOnActions()
                    || step.recurrence().isPresent()
                    || step.owner() instanceof Owner.EachInvolvedAgency)
        .isPresent();
  }

  /**
   * A decision may withdraw earlier work, which is then owed again or stops, or replace an outcome.
   */
  private static boolean isSentBack(CaseState state, Completion done, List<JournalEvent> since) {
    return since.stream()
            .anyMatch(
                event ->
                    event instanceof DecisionEvent
                        || event instanceof ScrutinyEvent.DecisionReopened)
        && status(state, done)
            .filter(
                status ->
                    status.state() != StepStatus.State.MET
                        || status.step() instanceof Step.Decision
                        || status.step() instanceof Step.Endorsement)
            .isPresent();
  }

  private static Optional<StepStatus> status(CaseState state, Completion done) {
    return state.assessment().all().stream()
        .filter(review -> review.review().equals(done.review()))
        .flatMap(review -> review.step(done.step()).stream())
        .findFirst();
  }

  private static Map<Completion, Set<String>> completions(CaseState state) {
    Map<Completion, Set<String>> all = new LinkedHashMap<>();
    for (ReviewStatus review : state.assessment().all()) {
      for (StepStatus step : review.steps().stream().flatMap(StepStatus::occurrences).toList()) {
        if (step.state() == StepStatus.State.MET && step.met().isPresent()) {
          Set<String> record =
              all.computeIfAbsent(
                  new Completion(review.review(), step.step().id(), step.met().get()),
                  any -> new TreeSet<>());
          record.add("done");
          if (!(step.step() instanceof Step.Obligation)) {
            step.outcome().ifPresent(record::add);
          }
          step.due().stream()
              .filter(due -> due.met().isPresent() && due.dueBefore().isPresent())
              .forEach(due -> record.add(due.state() + " by " + due.dueBefore().get()));
        }
      }
    }
    return all;
  }

  /** Reads only the tables, because an author may rewrite the text. */
  private Set<String> reportDates(CaseState state) {
    Set<String> dates = new TreeSet<>();
    for (ReviewStatus review :
        readsReports ? state.assessment().reviews() : List.<ReviewStatus>of()) {
      world.casework().reports().paper(world.manager(), state.reference(), review.review()).stream()
          .flatMap(report -> report.passages().stream())
          .filter(Passage.Table.class::isInstance)
          .flatMap(table -> DATE.matcher(PaperText.of(List.of(table))).results())
          .forEach(date -> dates.add(date.group() + " (" + review.review() + ")"));
    }
    return dates;
  }
}
