package org.candour.config.pathway;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepBranches;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.TimeLimit;
import org.candour.engine.progress.ReviewOutcome;

/**
 * Finds the prerequisites and deadlines of a step that are valid but can have no effect. The step's
 * form refuses to add one, and its card points out any that a policy already has.
 */
public record IdleSettings(ReviewType review, Step step) {
  /**
   * One such setting.
   *
   * @param deadline whether it is a deadline rather than a prerequisite
   */
  public record Finding(String step, boolean deadline, String message) {
    /** Returns whether both are about the same setting, however its steps are now named. */
    public boolean isLike(Finding other) {
      return step.equals(other.step) && deadline == other.deadline;
    }
  }

  public Stream<Finding> findings() {
    return Stream.concat(
        ofOrder().stream().map(why -> new Finding(step.id(), false, quoted(step) + why)),
        step.limits().stream()
            .filter(limit -> limit.shape().hasDeadline() || limit.extension().isPresent())
            .flatMap(limit -> ofDeadline(limit).stream())
            .map(
                why ->
                    new Finding(
                        step.id(),
                        true,
                        "The deadline for "
                            + quoted(step)
                            + " can never be missed, because "
                            + why)));
  }

  private Optional<String> ofOrder() {
    if (step instanceof Step.Obligation duty
        && duty.byReferral()
        && !StepGraph.links(step).isEmpty()) {
      return Optional.of(" is completed by the referral, so it cannot wait for another step");
    }
    if (StepBranches.in(review).of(step.id()).containsValue(Set.of())) {
      return Optional.of(" cannot follow different outcomes of one step");
    }
    if (lacksReviewer()) {
      return Optional.of(
          " would be needed in cases that have no reviewer to do it. Move it below the appointment, or give it to someone else");
    }
    Optional<String> tooSoon = goesOnAfterNoAction().or(this::publishesUnsigned);
    if (tooSoon.isPresent()) {
      return tooSoon;
    }
    return step.guard().after().stream()
        .filter(link -> !link.outcomes().isEmpty())
        .flatMap(
            link ->
                review
                    .step(link.step())
                    .flatMap(gate -> ofOutcomes(gate, link.outcomes()))
                    .stream())
        .findFirst();
  }

  private Optional<String> publishesUnsigned() {
    return PublicationRules.of(step)
        .flatMap(PublicationRules::document)
        .flatMap(id -> ReviewDocument.find(review, id))
        .stream()
        .flatMap(document -> document.signOffs().stream())
        .filter(signOff -> !review.precedes(signOff.id(), step.id()))
        .filter(signOff -> StepBranches.in(review).canBothApply(signOff.id(), step.id()))
        .findFirst()
        .map(signOff -> " must come after " + quoted(signOff) + ", which signs off its document");
  }

  /** Whether it is a reviewer's step that follows an outcome after which none is appointed. */
  private boolean lacksReviewer() {
    List<Step> appointments =
        review.steps().stream()
            .filter(
                other ->
                    other instanceof Step.Obligation duty
                        && step.owner() instanceof Owner.HolderOf role
                        && duty.appoints().equals(Optional.of(role.post())))
            .toList();
    return !appointments.isEmpty()
        && !step.isReplaced()
        && review.steps().stream()
            .anyMatch(
                gate ->
                    StepGraph.outcomeIds(gate).stream()
                        .filter(
                            outcome ->
                                !StepGraph.undoesItself(review, gate, outcome)
                                    && !gate.effect(outcome).closes())
                        .anyMatch(
                            outcome ->
                                StepGraph.follows(review, step, gate, outcome)
                                    && appointments.stream()
                                        .noneMatch(
                                            appointment ->
                                                StepGraph.follows(
                                                    review, appointment, gate, outcome))));
  }

  /** Whether a new step could follow just some of this step's answers. */
  public static boolean canBranch(Step gate) {
    return !gate.isReplaced() && !(gate.owner() instanceof Owner.ByAgency);
  }

  private Optional<String> ofOutcomes(Step gate, Set<String> outcomes) {
    if (gate.isReplaced() && !step.isReplaced()) {
      return Optional.of(
          " cannot follow an answer to " + quoted(gate) + ", because no one is asked for it");
    }
    if (gate.owner() instanceof Owner.ByAgency) {
      return Optional.of(
          " cannot follow one answer to " + quoted(gate) + ", because each agency gives its own");
    }
    return outcomes.stream().allMatch(outcome -> StepGraph.undoesItself(review, gate, outcome))
        ? Optional.of(" cannot follow an outcome that makes " + quoted(gate) + " start again")
        : Optional.empty();
  }

  /** A case that is screened out must not still be waiting for the decision on a review. */
  private Optional<String> goesOnAfterNoAction() {
    if (!(step instanceof Step.Decision decision) || decision.recommends()) {
      return Optional.empty();
    }
    List<Step.Decision> later =
        ReviewOutcome.mainDecisions(review).stream()
            .filter(
                main -> review.leadsUpTo(step.id(), main.id()) && main.guard().onlyWhen().isEmpty())
            .toList();
    return decision.options().stream()
        .filter(
            option ->
                option.concepts().contains("no-further-action")
                    && option.effect().equals(OutcomeEffect.none()))
        .flatMap(
            option ->
                later.stream()
                    .filter(main -> StepGraph.follows(review, main, step, option.id()))
                    .map(
                        main ->
                            " would go on to "
                                + quoted(main)
                                + " after “"
                                + option.label()
                                + "”. Make that step follow only the outcomes that go on"))
        .findFirst();
  }

  private Optional<String> ofDeadline(TimeLimit limit) {
    if (step.items().isFor(StepItems.ForEach.COMPLETED_ACTION)
        || step.items().isFor(StepItems.ForEach.PROMISE)
        || step.items().isFor(StepItems.ForEach.URGENT_CONCERN)) {
      return Optional.of("each item on its list has a date of its own");
    }
    return unlessAnyWorks(limit.shape().anchors().stream().map(this::ofAnchor));
  }

  private Optional<String> ofAnchor(DeadlineAnchor anchor) {
    if (anchor instanceof DeadlineAnchor.Referral
        && step instanceof Step.Obligation duty
        && duty.byReferral()) {
      return Optional.of("the referral completes it");
    }
    if (anchor instanceof DeadlineAnchor.StepMet met) {
      return review
          .step(met.step())
          .flatMap(
              start ->
                  start.recurrence().filter(again -> again.until().isEmpty()).isPresent()
                          && !start.items().reportsOnActions()
                      ? Optional.of(quoted(start) + " repeats indefinitely")
                      : ofStart(start));
    }
    if (anchor instanceof DeadlineAnchor.StepPlanned planned) {
      return review.step(planned.step()).flatMap(this::neverBoth);
    }
    if (anchor instanceof DeadlineAnchor.NextMeeting meeting) {
      return ofAnchor(meeting.after());
    }
    if (anchor instanceof DeadlineAnchor.AnsweredDate date
        && !asks(review.referral().questions(), date)) {
      return unlessAnyWorks(
          review.steps().stream()
              .filter(other -> asks(other.questions(), date))
              .map(other -> sendsBack(other) ? Optional.empty() : ofStart(other)));
    }
    return Optional.empty();
  }

  private Optional<String> ofStart(Step start) {
    if (step instanceof Step.Obligation duty && duty.byReferral()) {
      return Optional.of("the referral completes it");
    }
    if (review.from(step.doneWith().orElse(step.id())).contains(start.id())) {
      return Optional.of(quoted(start) + " does not come before it");
    }
    if (step.guard()
        .neededUntil()
        .filter(decision -> review.from(decision).contains(start.id()))
        .isPresent()) {
      return Optional.of("it is no longer needed by the time of " + quoted(start));
    }
    return neverBoth(start);
  }

  private Optional<String> neverBoth(Step other) {
    if (other.isReplaced()) {
      return Optional.of("no one is asked for " + quoted(other));
    }
    return review.steps().stream()
        .filter(gate -> !StepGraph.outcomes(gate).isEmpty())
        .filter(
            gate ->
                StepGraph.outcomeIds(gate).stream()
                    .noneMatch(outcome -> leadsToBoth(gate, outcome, other)))
        .findFirst()
        .map(gate -> "no outcome of " + quoted(gate) + " leads to both it and " + quoted(other))
        .or(
            () ->
                StepBranches.in(review).canBothApply(step.id(), other.id())
                    ? Optional.empty()
                    : Optional.of("no case has both it and " + quoted(other)));
  }

  private boolean leadsToBoth(Step gate, String outcome, Step other) {
    boolean endsFirst =
        gate.effect(outcome).closes()
            && review.precedes(gate.id(), other.id())
            && !step.guard().evenWhenClosed()
            && !(step instanceof Step.Endorsement approval && approval.of().equals(gate.id()));
    return !endsFirst
        && StepGraph.follows(review, step, gate, outcome)
        && StepGraph.follows(review, other, gate, outcome);
  }

  /** A date that is given when work is sent back applies to the next attempt. */
  private boolean sendsBack(Step other) {
    return StepGraph.outcomeIds(other).stream()
        .flatMap(outcome -> StepGraph.repeatedAfter(other, outcome).stream())
        .anyMatch(id -> review.from(id).contains(step.id()));
  }

  private static boolean asks(List<PathwayQuestion> questions, DeadlineAnchor.AnsweredDate date) {
    return questions.stream().anyMatch(question -> question.field().id().equals(date.question()));
  }

  private static Optional<String> unlessAnyWorks(Stream<Optional<String>> problems) {
    return problems
        .reduce((first, second) -> second.isEmpty() ? second : first)
        .flatMap(problem -> problem);
  }

  private static String quoted(Step step) {
    return "“" + step.labels().task().orElse(step.name()) + "”";
  }
}
