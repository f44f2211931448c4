package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Applies the withdrawal of a publication to a review's steps. The step that published stays met,
 * because it happened, and says that it was withdrawn. The national Panel is owed another notice if
 * it was notified of the decision to publish. No other step waits for that.
 */
record Withdrawals(
    ReviewType type,
    ReviewJournalIndex review,
    Journal journal,
    Function<StepStatus, List<StepDeadline>> deadlines) {

  StepStatus apply(StepStatus status, boolean canReopen) {
    if (status.state() != StepStatus.State.MET) {
      return status;
    }
    if (PublicationRules.of(status.step()).isPresent()) {
      return publication(status);
    }
    return status.step().tellsNationalPanel() ? notice(status, canReopen) : status;
  }

  private StepStatus publication(StepStatus status) {
    return changes()
        .filter(entry -> stepOf(entry).equals(status.step().id()))
        .reduce((earlier, later) -> later)
        .filter(Withdrawals::isWithdrawal)
        .map(
            entry ->
                marked(status, List.of(), entry)
                    .with(
                        new StepStatus.Result(
                            status.outcome(),
                            Optional.of(
                                "Withdrawn on " + LondonTime.format(entry.happened().day())),
                            status.sequence(),
                            status.met(),
                            status.result().provenance())))
        .orElse(status);
  }

  private StepStatus notice(StepStatus status, boolean canReopen) {
    Step step = status.step();
    Optional<KnownEntry> withdrawal =
        changes()
            .filter(Withdrawals::isWithdrawal)
            .filter(
                entry ->
                    type.step(stepOf(entry))
                        .filter(publishing -> announces(step, publishing))
                        .isPresent())
            .reduce((earlier, later) -> later);
    if (withdrawal.isEmpty()) {
      return status;
    }
    long withdrawn = withdrawal.get().sequence();
    List<StepStatus> earlier = new ArrayList<>();
    // The status itself may be that of the first notice, if the step can be repeated.
    Optional<StepStatus> notified = Optional.empty();
    for (KnownEntry entry : review.of(step.id())) {
      if (entry.event() instanceof ProgressEvent.StepDone done) {
        StepStatus given =
            StepStatus.met(
                step,
                entry,
                done.answer().orElse("done"),
                AgencyReturn.responseLabel((Step.Obligation) step, done.answer()));
        if (entry.sequence() > withdrawn) {
          notified = Optional.of(given);
        } else {
          // The policy's limits count from the first decision, so they bind only the first notice.
          earlier.add(earlier.isEmpty() ? given.withDeadlines(deadlines.apply(given)) : given);
        }
      }
    }
    if (earlier.isEmpty() || !(notified.isPresent() || canReopen)) {
      return status;
    }
    return marked(
        notified.orElseGet(() -> StepStatus.withoutDetails(step, StepStatus.State.OPEN, List.of())),
        earlier,
        withdrawal.get());
  }

  /** Whether a notice follows a publication or the decision on it, and is not a preliminary. */
  private boolean announces(Step notice, Step publishing) {
    return !type.precedes(notice.id(), publishing.id())
        && notice
            .guard()
            .prerequisites()
            .flatMap(after -> type.step(after.step()).stream())
            .anyMatch(
                before -> before.id().equals(publishing.id()) || decidesOn(before, publishing));
  }

  private static boolean decidesOn(Step step, Step publishing) {
    return step instanceof Step.Decision decision
        && PublicationRules.of(publishing).stream()
            .flatMap(rules -> rules.withheldIf().stream())
            .anyMatch(outcome -> decision.option(outcome).isPresent());
  }

  private static StepStatus marked(
      StepStatus status, List<StepStatus> earlier, KnownEntry withdrawal) {
    return status.with(
        new StepStatus.Schedule(
            status.due(),
            status.planned(),
            status.subjects(),
            Map.of(),
            earlier,
            Optional.of(withdrawal.happened())));
  }

  private Stream<KnownEntry> changes() {
    return journal
        .active()
        .filter(
            entry ->
                entry.event() instanceof PublicationEvent event
                    && event.review().equals(review.id())
                    && (isWithdrawal(entry) || event instanceof PublicationEvent.ReleasePublished));
  }

  private static boolean isWithdrawal(KnownEntry entry) {
    return entry.event() instanceof PublicationEvent.ReleaseWithdrawn;
  }

  private static String stepOf(KnownEntry entry) {
    return ((PublicationEvent) entry.event()).step();
  }
}
