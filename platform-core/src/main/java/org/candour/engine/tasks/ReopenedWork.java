package org.candour.engine.tasks;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Finds when work that had been finished was asked for again. */
record ReopenedWork(Journal journal, ReviewStatus review) {

  /** Returns the first day on which the task's work was reopened since it was last finished. */
  Optional<LocalDate> since(Task task, Step step) {
    List<KnownEntry> entries = journal.active().toList();
    return entries.stream()
        .filter(known -> finishes(known.event(), task, step))
        .reduce((earlier, later) -> later)
        .flatMap(
            finished ->
                entries.stream()
                    .filter(known -> known.sequence() > finished.sequence())
                    .filter(known -> reopens(known.event(), step))
                    .findFirst())
        .map(known -> known.happened().day());
  }

  /** A deferral leaves its own step unfinished, and each agency finishes only its own part. */
  private boolean finishes(JournalEvent event, Task task, Step step) {
    boolean ofAnotherAgency =
        task.kind().isForAgency()
            && event instanceof ProgressEvent.StepDone done
            && done.agency().filter(id -> !task.owner().code().equals("agency:" + id)).isPresent();
    return recordedStep(event)
            .map(Step::id)
            .filter(step.doneWith().orElse(step.id())::equals)
            .isPresent()
        && !ofAnotherAgency
        && !reopens(event, step);
  }

  private boolean reopens(JournalEvent event, Step step) {
    return sentBackBy(event).anyMatch(first -> review.type().from(first).contains(step.id()))
        && !standsThrough(event, step);
  }

  private boolean standsThrough(JournalEvent event, Step step) {
    return event instanceof DecisionEvent.EndorsementGiven given
        && OutsideApproval.repliedAt(review.type(), given.step())
            .filter(approval -> approval.asksForResubmission(given.outcome()))
            .filter(approval -> !approval.mayRepeat(step.id(), given.outcome()))
            .isPresent();
  }

  private Stream<String> sentBackBy(JournalEvent event) {
    if (event instanceof ScrutinyEvent.DecisionReopened reopened) {
      return Stream.of(reopened.step()).filter(any -> reopened.review().equals(review.review()));
    }
    return ReviewJournalIndex.outcomeOf(event).stream()
        .flatMap(outcome -> recordedStep(event).stream().flatMap(by -> repeated(by, outcome)));
  }

  private static Stream<String> repeated(Step step, String outcome) {
    Stream<String> named = StepGraph.repeatedAfter(step, outcome).stream();
    return step.goesBack(outcome) ? Stream.concat(named, Stream.of(step.id())) : named;
  }

  private Optional<Step> recordedStep(JournalEvent event) {
    return ReviewJournalIndex.completedBy(event)
        .filter(key -> key.review().equals(review.review()))
        .flatMap(key -> review.type().step(key.step()));
  }
}
