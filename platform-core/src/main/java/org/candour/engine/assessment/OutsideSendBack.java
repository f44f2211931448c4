package org.candour.engine.assessment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.KnownEntry;

/**
 * Keeps an outside body's disagreement from changing the past. Work that was done counts as it did,
 * and doing it again is not bound by the deadlines that it had.
 *
 * @param before the review just before the decision was sent back, with later corrections
 * @param entry the entry that sent it back
 */
public record OutsideSendBack(ReviewStatus before, KnownEntry entry) {

  public long sequence() {
    return entry.sequence();
  }

  /**
   * Returns the latest entry in which an outside body, or the answer to a challenge, sent a
   * decision back, or asked for a document to be amended.
   */
  public static Optional<KnownEntry> latest(ReviewType type, ReviewJournalIndex review) {
    Stream<KnownEntry> endorsements =
        type.steps().stream()
            .filter(
                step -> step instanceof Step.Endorsement && step.owner() instanceof Owner.Outside)
            .flatMap(
                step ->
                    review.of(step.id()).stream()
                        .filter(
                            entry ->
                                ReviewJournalIndex.outcomeOf(entry.event())
                                    .flatMap(((Step.Endorsement) step)::outcome)
                                    .filter(
                                        outcome ->
                                            outcome.effect() == EndorsementOutcome.Effect.RETURNS
                                                || outcome.needsNewVersion())
                                    .isPresent()));
    return Stream.concat(endorsements, review.decidedAgain().stream())
        .max(Comparator.comparing(KnownEntry::sequence));
  }

  /** Returns the day since which an outside body has waited for a decision to be made again. */
  public static Optional<LocalDate> awaiting(ReviewStatus review, String decision) {
    return review.steps().stream()
        .filter(
            status ->
                status.state() == StepStatus.State.RETURNED
                    && status.step() instanceof Step.Endorsement endorsement
                    && endorsement.of().equals(decision)
                    && endorsement.owner() instanceof Owner.Outside)
        .flatMap(status -> status.met().stream())
        .map(EventTime::day)
        .findFirst();
  }

  public List<StepStatus> apply(List<StepStatus> steps) {
    return steps.stream()
        .map(this::keepingClosed)
        .map(
            step ->
                undone(step).isEmpty()
                    ? keepingLapsedReturns(step)
                    : step.withDeadlines(
                        step.due().stream()
                            .filter(
                                due ->
                                    due.calculation().isEmpty()
                                        || due.anchorSequence() >= sequence())
                            .toList()))
        .toList();
  }

  /** Work that the first sign-off closed is not asked for again when the document is changed. */
  private StepStatus keepingClosed(StepStatus step) {
    return before
        .step(step.step().id())
        .filter(was -> staysClosed(was) && step.state() != StepStatus.State.MET)
        // An agency that was asked can still be given a new date.
        .filter(
            was ->
                !(was.overtaken() && !was.agencies().isEmpty())
                    || step.state() == StepStatus.State.WAITS)
        .orElse(step);
  }

  private boolean staysClosed(StepStatus was) {
    return was.state() == StepStatus.State.NOT_ASKED
        && RequestedChanges.madeBy(entry, before.type())
            .flatMap(changes -> was.step().guard().neededUntil().filter(changes::mayRepeat))
            .flatMap(before::step)
            .filter(decision -> decision.state() == StepStatus.State.MET)
            .isPresent();
  }

  /** A return that was no longer needed stays so, unless its agency is given a new date. */
  private StepStatus keepingLapsedReturns(StepStatus step) {
    StepStatus was = before.step(step.step().id()).filter(StepStatus::overtaken).orElse(null);
    if (was == null || !(step.state() == StepStatus.State.OPEN || step.overtaken())) {
      return step;
    }
    Set<String> lapsed = was.awaited();
    lapsed.retainAll(step.awaited());
    lapsed.removeIf(agency -> !dates(step, agency).equals(dates(was, agency)));
    Predicate<StepDeadline> ofLapsed = due -> due.agency().filter(lapsed::contains).isPresent();
    StepStatus dated =
        step.withDeadlines(
            Stream.concat(
                    was.due().stream().filter(ofLapsed),
                    step.due().stream().filter(ofLapsed.negate()))
                .toList());
    if (step.overtaken() || lapsed.containsAll(step.awaited())) {
      return dated.with(was.readiness()).withSkip(step.overtaken() ? step.skip() : was.skip());
    }
    return dated.closedFor(
        Stream.concat(lapsed.stream(), step.closed().stream()).collect(Collectors.toSet()));
  }

  private static List<Optional<Instant>> dates(StepStatus step, String agency) {
    return step.owedBy(Optional.of(agency)).due().stream().map(StepDeadline::dueBefore).toList();
  }

  public FormerVersion former(List<StepStatus> steps) {
    return new FormerVersion(
        before,
        Stream.of(
                before.retired().stream(),
                steps.stream().flatMap(step -> undone(step).stream()),
                resubmission().stream())
            .flatMap(round -> round)
            .toList(),
        before.opened().day(),
        true);
  }

  /** Returns the reply that ended a round, which its own step no longer shows. */
  private Optional<StepStatus> resubmission() {
    return RequestedChanges.madeBy(entry, before.type())
        .filter(RequestedChanges::isResubmission)
        .map(
            changes -> {
              Step.Endorsement reply = changes.approval().reply();
              String label = reply.outcome(changes.outcome()).orElseThrow().label();
              return StepStatus.met(reply, entry, changes.outcome(), label);
            });
  }

  /** Returns the step as it was completed or overtaken, if it has had to be taken again. */
  private Optional<StepStatus> undone(StepStatus step) {
    return before
        .step(step.step().id())
        .filter(
            was ->
                (was.state() == StepStatus.State.MET || was.overtaken())
                    && !(was.step().owner() instanceof Owner.ByAgency))
        .filter(was -> !staysClosed(was))
        .filter(was -> step.earlier().size() <= was.earlier().size())
        .filter(
            was -> step.state() != StepStatus.State.MET || !step.sequence().equals(was.sequence()));
  }
}
