package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The work that a review's decisions close before it is done. A decision's form lists it, and the
 * decision records the same list, so one that was stored without a list has skipped nothing.
 */
public record SkippedWork(ReviewStatus review, Journal journal, Meanings meanings) {

  /** Returns the work that a decision would skip if it were made now. */
  public List<SkipReason> by(String decision) {
    return SkipReason.of(review.type(), decision).stream()
        .filter(reason -> review.step(reason.step().id()).filter(this::isSkipped).isPresent())
        .toList();
  }

  /** Whether something happened before a review that was already under way was added. */
  public boolean predatesService(EventTime happened) {
    return journal
        .activeEntries(ReviewEvent.ReviewOpened.class)
        .filter(KnownEntry::isOutside)
        .filter(
            opening ->
                opening.event() instanceof ReviewEvent.ReviewOpened opened
                    && opened.review().equals(review.review()))
        .map(opening -> LondonTime.dayOf(opening.entry().metadata().recorded()))
        .anyMatch(happened.day()::isBefore);
  }

  /** Returns the last reason that anyone gave for skipping a step, to start the next form with. */
  public Optional<String> lastReason(SkipReason reason) {
    return journal.known().stream()
        .filter(known -> !known.withdrawn())
        .map(KnownEntry::event)
        .filter(event -> event instanceof DecisionEvent at && at.review().equals(review.review()))
        .map(event -> event.answers().get(reason.key()))
        .filter(Value.Text.class::isInstance)
        .map(Value::displayText)
        .reduce((earlier, later) -> later);
  }

  /** Returns why a skipped step was not needed, if the journal shows it to its reader. */
  public Optional<String> reasonFor(StepStatus step) {
    return step.skip()
        .flatMap(skip -> journal.find(skip.decision()))
        .map(known -> known.event().answers().get(SkipReason.keyOf(step.step().id())))
        .map(Value::displayText);
  }

  /** What an earlier decision closed is not skipped again, unless it has been reopened. */
  private boolean isSkipped(StepStatus status) {
    boolean undone = !status.isDone() && status.skip().isEmpty();
    return undone
        && status.step() instanceof Step.Obligation duty
        && duty.completion().meetingTask().isEmpty()
        && duty.doneWith().isEmpty()
        && !duty.isReplaced()
        && !hasNobodyListed(duty)
        && (!(duty.owner() instanceof Owner.ByAgency) || standsForItsRequest(status));
  }

  private boolean hasNobodyListed(Step step) {
    return step.items()
        .people()
        .filter(list -> Contacts.of(journal, meanings).in(list).isEmpty())
        .isPresent();
  }

  /**
   * Whether returns were never requested, and no step that requests them is closed with them. A
   * return that was requested has its own exception if it does not come.
   */
  private boolean standsForItsRequest(StepStatus returns) {
    List<StepStatus> requests = review.statusesOf(review.type().requestsFor(returns.step().id()));
    if (requests.isEmpty()) {
      return returns.state() == StepStatus.State.WAITS || returns.agencies().isEmpty();
    }
    return requests.stream()
        .noneMatch(
            request ->
                request.isDone()
                    || request
                        .step()
                        .guard()
                        .neededUntil()
                        .equals(returns.step().guard().neededUntil()));
  }
}
