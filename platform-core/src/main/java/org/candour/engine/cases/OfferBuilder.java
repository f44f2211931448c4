package org.candour.engine.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.ReportNotices;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;

/**
 * Works out the actions available on each step, with every reason that currently blocks them.
 *
 * @param needsReconsidering the sequence numbers of the decisions that need reconsidering, and of
 *     the sendings of a report that has since changed
 */
record OfferBuilder(
    Framework framework,
    Facts facts,
    Instant about,
    ReviewType type,
    List<StepStatus> steps,
    Set<Long> needsReconsidering) {

  List<Offer> of(StepStatus status) {
    List<Offer> offers = new ArrayList<>();
    Step step = status.step();
    if (status.state() == State.WITH_LADDER) {
      settle(status, (Step.Decision) step, "Settle the disagreement", offers);
      status.escalation().flatMap(position -> escalate(step, position)).ifPresent(offers::add);
    } else if (step instanceof Step.Decision decision
        && status.state() == State.RETURNED
        && status.escalationPosition().isPresent()) {
      settle(status, decision, label(status), offers);
    } else if (status.state() == State.MET) {
      if (step instanceof Step.Obligation duty
          && (duty.items().anyNumberOfTimes()
              || (duty.signsOffDocument() && needsReconsidering(status)))) {
        offers.add(offer(Act.DO, status, duty.taskName(), plain(duty)));
      } else if (step instanceof Step.Obligation duty
          && needsReconsidering(status)
          && ReportNotices.canBeRepeated(type, duty)) {
        offers.add(offer(Act.DO, status, duty.taskName() + " again", plain(duty)));
      }
      if (step instanceof Step.Endorsement endorsement && needsReconsidering(status)) {
        offers.add(
            offer(
                Act.ENDORSE,
                status,
                endorsement.name() + ": respond again",
                outcomes(endorsement, status)));
      }
      if (step instanceof Step.Decision decision && needsReconsidering(status)) {
        String label = decision.name() + ": reconsider";
        if (status.escalationPosition().isPresent()) {
          settle(status, decision, label, offers);
        } else {
          decision(status, decision, label, offers);
        }
      }
    } else if (status.state() != State.NOT_ASKED) {
      addNextActions(status, offers);
    }
    return offers;
  }

  private void addNextActions(StepStatus status, List<Offer> offers) {
    Step step = status.step();
    if (step instanceof Step.Endorsement && status.state() == State.RETURNED) {
      return;
    }
    if (step instanceof Step.Obligation obligation) {
      offers.add(offer(Act.DO, status, obligation.taskName(), plain(obligation)));
    } else if (step instanceof Step.Endorsement endorsement) {
      if (endorsement.owner() instanceof Owner.OfBody) {
        offers.add(meeting(status, endorsement.name()));
      }
      offers.add(offer(Act.ENDORSE, status, endorsement.taskName(), outcomes(endorsement, status)));
    } else {
      decision(status, (Step.Decision) step, label(status), offers);
    }
    addDayPlanning(status, offers);
    extensions(status, offers);
  }

  /**
   * A date can be planned while the step is still waiting for others, since the point is to plan
   * ahead.
   */
  private void addDayPlanning(StepStatus status, List<Offer> offers) {
    if (plansDay(status.step())) {
      String begins = status.planned().isPresent() ? "Change the date: " : "Set a date: ";
      offers.add(
          new Offer(
              Act.PLAN_DAY,
              status.step().id(),
              begins + status.step().name(),
              List.of(),
              List.of(),
              List.of()));
    }
  }

  /**
   * Returns whether a step takes a planned date: other deadlines count from it, or rules exclude
   * some days. A body's decision takes its date from the meeting instead.
   */
  private boolean plansDay(Step step) {
    boolean atMeeting =
        step instanceof Step.Decision
            && step.owner() instanceof Owner.OfBody
            && !step.withoutMeeting();
    boolean keptOff = false;
    for (TimeLimit limit : step.limits()) {
      keptOff |= excludesDays(limit.shape());
    }
    return !atMeeting && (keptOff || type.countsFromPlanOf(step.id()));
  }

  private static boolean excludesDays(TimeLimitShape shape) {
    return shape instanceof TimeLimitShape.NotBefore
        || shape instanceof TimeLimitShape.NotNear
        || shape instanceof TimeLimitShape.NotBetween
        || shape instanceof TimeLimitShape.NotOn;
  }

  private boolean needsReconsidering(StepStatus status) {
    return status.sequence().map(needsReconsidering::contains).orElse(false);
  }

  /** The label of a decision that was sent back names the endorsement it must respond to. */
  private String label(StepStatus status) {
    String name = status.step().taskName();
    return status.state() != State.RETURNED
        ? name
        : steps.stream()
            .filter(s -> s.state() == State.RETURNED)
            .filter(
                s -> s.step() instanceof Step.Endorsement e && e.of().equals(status.step().id()))
            .map(s -> "“" + s.outcomeLabel().orElse("") + "” (" + s.step().name() + ")")
            .collect(Collectors.joining(" and ", name + ": reconsider in response to ", ""));
  }

  private void decision(
      StepStatus status, Step.Decision decision, String label, List<Offer> offers) {
    if (decision.owner() instanceof Owner.OfBody) {
      offers.add(meeting(status, decision.name()));
    }
    offers.add(
        offer(Act.DECIDE, status, label, new DecisionOptions(facts, type).beforeAnswers(decision)));
    if (decision.escalationPath().isPresent()) {
      offers.add(
          offer(
                  Act.RAISE_DISAGREEMENT,
                  status,
                  "Record a disagreement: " + decision.name(),
                  List.of())
              .withoutQuestions());
    }
  }

  private Offer meeting(StepStatus status, String name) {
    return offer(Act.PLAN_MEETING, status, "Book a meeting: " + name, List.of()).withoutQuestions();
  }

  /** Most offers are never shown, so their reasons and questions are worked out on first use. */
  private Offer offer(Act act, StepStatus status, String label, List<Offer.Choice> options) {
    return new Offer(
        act,
        status.step().id(),
        label,
        new LazyList<>(() -> blockingReasons(act, status)),
        options,
        new LazyList<>(() -> applicableQuestions(status.step())));
  }

  /** Only immediate acts can be too early; a plan can be made for a later day. */
  private List<Reason> blockingReasons(Act act, StepStatus status) {
    if (act == Act.PLAN_MEETING && canBookAhead(status.step())) {
      return List.of();
    }
    List<Reason> reasons = new ArrayList<>(status.waitsFor());
    if (act == Act.DO || act == Act.DECIDE || act == Act.ENDORSE) {
      status.due().stream()
          .flatMap(
              due ->
                  Stream.concat(
                      StepTimingValidator.tooEarly(due, new AtInstant(about)).stream(),
                      StepTimingValidator.onBlackoutDay(due, new AtInstant(about)).stream()))
          .distinct()
          .forEach(reasons::add);
      new RequiredReasons(status.step(), facts).requiredBefore().forEach(reasons::add);
    }
    return reasons;
  }

  /**
   * A meeting can be booked before the work for it is done, unless another body or an endorser has
   * yet to say whether there will be anything to decide.
   */
  private boolean canBookAhead(Step step) {
    return step instanceof Step.Decision
        && step.guard().onlyWhen().map(c -> c.evaluate(facts).answer() == Answer.YES).orElse(true)
        && steps.stream()
            .filter(other -> !other.isDone())
            .map(StepStatus::step)
            .filter(
                other -> other instanceof Step.Endorsement || other.owner() instanceof Owner.OfBody)
            .noneMatch(other -> type.precedes(other.id(), step.id()));
  }

  private List<PathwayQuestion> applicableQuestions(Step step) {
    if (step.questions().isEmpty()) {
      return List.of();
    }
    return step.askedQuestions().stream()
        .filter(a -> a.onlyWhen().map(c -> c.evaluate(facts).answer() == Answer.YES).orElse(true))
        .toList();
  }

  private static List<Offer.Choice> plain(Step.Obligation obligation) {
    return obligation.answers().stream()
        .map(o -> new Offer.Choice(o.id(), o.label(), List.of(), Optional.empty()))
        .toList();
  }

  private static List<Offer.Choice> outcomes(Step.Endorsement endorsement, StepStatus status) {
    boolean noMore = endorsement.returnLimitReached(status.history().sentBack());
    return endorsement.outcomes().stream()
        .map(
            o ->
                new Offer.Choice(
                    o.id(),
                    o.label(),
                    noMore && o.effect() == EndorsementOutcome.Effect.RETURNS
                        ? List.of(EndorsementValidator.sendBackLimitReached(endorsement, o))
                        : List.of(),
                    Optional.empty()))
        .toList();
  }

  /** A body settles at a meeting, which has to be scheduled first. */
  private void settle(
      StepStatus status, Step.Decision decision, String begins, List<Offer> offers) {
    Optional<Owner> recipient = status.takenBy(facts);
    if (recipient.orElse(null) instanceof Owner.OfBody body) {
      offers.add(
          new Offer(
              Act.PLAN_MEETING,
              decision.id(),
              "Book a meeting of " + body.name() + ": " + decision.name(),
              List.of(),
              List.of(),
              List.of()));
    }
    offers.add(
        new Offer(
            Act.SETTLE_DISAGREEMENT,
            decision.id(),
            begins
                + recipient
                    .map(owner -> ": with " + owner.name())
                    .orElse(": decision maker not yet known"),
            recipient.isPresent() ? List.of() : List.of(levelOwnerUnknown(status, decision)),
            new DecisionOptions(facts, type).beforeAnswers(decision),
            applicableQuestions(decision)));
  }

  private Reason levelOwnerUnknown(StepStatus status, Step.Decision decision) {
    return status
        .escalationPosition()
        .map(
            position ->
                DisagreementValidator.levelOwnerUnknown(
                    position.path(), position.from(), facts, "Who settles", decision))
        .orElseGet(
            () ->
                Reason.of(
                    decision.rule(),
                    "The escalation route for “"
                        + decision.name()
                        + "” is not set in the policy."));
  }

  /**
   * Offers escalation to the next level, if there is one. The only option is that level's number.
   */
  private Optional<Offer> escalate(Step step, EscalationPosition position) {
    return position
        .next(facts)
        .filter(next -> position.settles(facts).isPresent() && next.owner().isPresent())
        .map(
            next -> {
              String to = "Escalate to " + next.owner().map(Owner::name).orElse("");
              return new Offer(
                  Act.ESCALATE_DISAGREEMENT,
                  step.id(),
                  to,
                  List.of(),
                  List.of(
                      new Offer.Choice(
                          Integer.toString(next.number()), to, List.of(), Optional.empty())),
                  List.of());
            });
  }

  private void extensions(StepStatus status, List<Offer> offers) {
    for (TimeLimit limit : status.step().limits()) {
      limit
          .extension()
          .ifPresent(
              e ->
                  offers.add(
                      new Offer(
                          Act.EXTEND,
                          status.step().id(),
                          "Extend the deadline: " + status.step().name(),
                          List.of(),
                          List.of(
                              new Offer.Choice(
                                  limit.rule().id().value(),
                                  limit.rule().text(),
                                  List.of(),
                                  Optional.empty())),
                          List.of())));
    }
  }
}
