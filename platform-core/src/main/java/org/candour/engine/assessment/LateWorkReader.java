package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.StepDeadline.State;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the deadlines that a review missed in work that was then reopened or given up. Its steps
 * show only the work that counts now, so going back would otherwise clear the lateness.
 *
 * @param entries all of the review's entries, including those of reopened steps
 * @param changes its deferrals and send-backs, and the entry that replaced it or screened it out
 * @param before the review just before an entry, with later corrections
 */
public record LateWorkReader(
    ReviewJournalIndex entries,
    List<KnownEntry> changes,
    Function<KnownEntry, Optional<ReviewStatus>> before) {

  /**
   * Returns each deadline once, as met late or missed, given the review's steps as they are now.
   */
  public List<StepDeadline> read(List<StepStatus> steps) {
    List<StepDeadline> found = new ArrayList<>();
    entries.moved().flatMap(before).ifPresent(was -> found.addAll(was.lateWork()));
    for (KnownEntry change : changes) {
      before.apply(change).stream()
          .flatMap(was -> was.steps().stream())
          .flatMap(StepStatus::occurrences)
          .forEach(was -> lateAt(change, was, steps).forEach(found::add));
    }
    steps.stream()
        .map(step -> step.step().id())
        .filter(this::isAffected)
        .flatMap(step -> entries.of(step).stream())
        .flatMap(this::lateReturn)
        .forEach(found::add);

    // A return that was closed as missed may have come afterwards.
    found.sort(StepDeadline.SOONEST.thenComparing(due -> due.met().isEmpty()));
    List<StepDeadline> late = new ArrayList<>();
    for (StepDeadline due : found) {
      if (late.stream().noneMatch(kept -> kept.covers(due) && due.covers(kept))) {
        late.add(due);
      }
    }
    return late;
  }

  private Stream<StepDeadline> lateAt(KnownEntry change, StepStatus was, List<StepStatus> steps) {
    return was.due().stream()
        .filter(due -> !due.target())
        .flatMap(
            due ->
                due.state() == State.OVERDUE && isDropped(change, was.step(), due, steps)
                    ? settled(change, due).stream()
                    : Stream.of(due).filter(StepDeadline::wasLate));
  }

  /** Whether overdue work has lost its date, other than by being given a new one. */
  private boolean isDropped(
      KnownEntry change, Step step, StepDeadline overdue, List<StepStatus> steps) {
    return step.recurrence().isEmpty()
        && !(StepItemsReader.handles(step) && step.items().people().isEmpty())
        && !entries.isGivenDateAfter(overdue, change.sequence())
        && steps.stream().flatMap(now -> now.due().stream()).noneMatch(is -> is.covers(overdue));
  }

  /** Empty if the work is later reported to have been done in time. */
  private Optional<StepDeadline> settled(KnownEntry change, StepDeadline overdue) {
    Optional<KnownEntry> done =
        overdue
            .agency()
            .map(agency -> entries.answersOf(agency, overdue.step()))
            .orElseGet(() -> entries.of(overdue.step()).stream())
            .filter(known -> ReviewJournalIndex.completedBy(known.event()).isPresent())
            .filter(known -> known.sequence() >= change.sequence())
            .min(Comparator.comparing(KnownEntry::sequence));
    return done.isPresent()
        ? overdue.metLateAt(done.get().happened())
        : overdue.missedBy(change.happened());
  }

  /** A change that was made outside the review may affect any of its steps. */
  private boolean isAffected(String step) {
    return changes.stream()
        .anyMatch(
            change ->
                !ReviewJournalIndex.reviewOf(change.event()).equals(Optional.of(entries.id()))
                    || before
                        .apply(change)
                        .filter(was -> entries.reopened(was.type()).reopenedAt(step) > 0)
                        .isPresent());
  }

  /** An agency has no deadline once it has answered, so this reads the one that it had then. */
  private Stream<StepDeadline> lateReturn(KnownEntry entry) {
    if (!(entry.event() instanceof StepDone done) || done.agency().isEmpty()) {
      return Stream.empty();
    }
    return before.apply(entry).flatMap(was -> was.step(done.step())).stream()
        .flatMap(was -> was.owedBy(done.agency()).due().stream())
        .filter(due -> due.isOpen() || due.state() == State.MISSED)
        .flatMap(due -> due.metLateAt(entry.happened()).stream());
  }
}
