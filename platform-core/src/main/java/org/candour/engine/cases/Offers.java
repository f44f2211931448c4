package org.candour.engine.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.criteria.Answer;
import org.candour.criteria.Facts;
import org.candour.engine.progress.Offer;
import org.candour.engine.progress.Offer.Act;
import org.candour.engine.progress.OnLadder;
import org.candour.engine.progress.Options;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.form.Ask;
import org.candour.framework.Framework;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.rule.Reason;
import org.candour.time.At;

/**
 * Works out the actions available on each step, with every reason that currently blocks them.
 *
 * @param again the sequence numbers of the decisions that need reconsidering
 */
record Offers(
    Framework framework,
    Facts facts,
    Instant about,
    ReviewType type,
    List<StepStanding> steps,
    Set<Long> again) {

  List<Offer> of(StepStanding standing) {
    List<Offer> offers = new ArrayList<>();
    Step step = standing.step();
    if (standing.state() == State.WITH_LADDER) {
      settle(standing, (Step.Decision) step, "Settle the disagreement", offers);
      standing.ladder().flatMap(at -> escalate(step, at)).ifPresent(offers::add);
    } else if (step instanceof Step.Decision decision
        && standing.state() == State.RETURNED
        && standing.onRung().isPresent()) {
      settle(standing, decision, label(standing), offers);
    } else if (standing.state() == State.MET) {
      if (step instanceof Step.Endorsement endorsement && again(standing)) {
        offers.add(
            offer(
                Act.ENDORSE,
                standing,
                endorsement.name() + ": answer again",
                outcomes(endorsement, standing)));
      }
      if (step instanceof Step.Decision decision && again(standing)) {
        String label = decision.name() + ": look at it again";
        if (standing.onRung().isPresent()) {
          settle(standing, decision, label, offers);
        } else {
          decision(standing, decision, label, offers);
        }
      }
    } else if (standing.state() != State.NOT_ASKED) {
      next(standing, offers);
    }
    return offers;
  }

  private void next(StepStanding standing, List<Offer> offers) {
    Step step = standing.step();
    if (step instanceof Step.Endorsement && standing.state() == State.RETURNED) {
      return;
    }
    if (step instanceof Step.Obligation obligation) {
      offers.add(offer(Act.DO, standing, obligation.name(), plain(obligation)));
    } else if (step instanceof Step.Endorsement endorsement) {
      if (endorsement.owner() instanceof Owner.OfBody) {
        offers.add(meeting(standing, endorsement.name()));
      }
      offers.add(offer(Act.ENDORSE, standing, endorsement.name(), outcomes(endorsement, standing)));
    } else {
      decision(standing, (Step.Decision) step, label(standing), offers);
    }
    day(standing, offers);
    extensions(standing, offers);
  }

  /**
   * A date can be planned while the step is still waiting for others, since the point is to plan
   * ahead.
   */
  private void day(StepStanding standing, List<Offer> offers) {
    if (plansDay(standing.step())) {
      String begins = standing.planned().isPresent() ? "Change the day of: " : "Plan the day of: ";
      offers.add(
          new Offer(
              Act.PLAN_DAY,
              standing.step().id(),
              begins + standing.step().name(),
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
    boolean atMeeting = step instanceof Step.Decision && step.owner() instanceof Owner.OfBody;
    boolean keptOff = step.limits().stream().map(TimeLimit::shape).anyMatch(Offers::keepsOff);
    return !atMeeting && (keptOff || type.countsFromPlanOf(step.id()));
  }

  private static boolean keepsOff(Shape shape) {
    return shape instanceof Shape.NotBefore
        || shape instanceof Shape.NotNear
        || shape instanceof Shape.NotBetween
        || shape instanceof Shape.NotOn;
  }

  private boolean again(StepStanding standing) {
    return standing.place().map(again::contains).orElse(false);
  }

  /** The label of a decision that was sent back names the endorsement it must respond to. */
  private String label(StepStanding standing) {
    String name = standing.step().name();
    return standing.state() != State.RETURNED
        ? name
        : steps.stream()
            .filter(s -> s.state() == State.RETURNED)
            .filter(
                s -> s.step() instanceof Step.Endorsement e && e.of().equals(standing.step().id()))
            .map(s -> "“" + s.outcomeLabel().orElse("") + "” (" + s.step().name() + ")")
            .collect(Collectors.joining(" and ", name + ": decide again, to answer ", ""));
  }

  private void decision(
      StepStanding standing, Step.Decision decision, String label, List<Offer> offers) {
    if (decision.owner() instanceof Owner.OfBody) {
      offers.add(meeting(standing, decision.name()));
    }
    offers.add(offer(Act.DECIDE, standing, label, new Options(facts).of(decision)));
    if (decision.ladder().isPresent()) {
      offers.add(
          offer(
                  Act.RAISE_DISAGREEMENT,
                  standing,
                  "Record that there is no agreement on: " + decision.name(),
                  List.of())
              .withoutAsks());
    }
  }

  private Offer meeting(StepStanding standing, String name) {
    return offer(Act.PLAN_MEETING, standing, "Set the meeting for: " + name, List.of())
        .withoutAsks();
  }

  private Offer offer(Act act, StepStanding standing, String label, List<Offer.Choice> options) {
    return new Offer(
        act, standing.step().id(), label, refused(act, standing), options, asked(standing.step()));
  }

  /** Only immediate acts can be too early; a plan can be made for a later day. */
  private List<Reason> refused(Act act, StepStanding standing) {
    List<Reason> reasons = new ArrayList<>(standing.waitsFor());
    if (act == Act.DO || act == Act.DECIDE || act == Act.ENDORSE) {
      standing.due().stream()
          .flatMap(
              due ->
                  Stream.concat(
                      Timing.tooEarly(due, new At(about)).stream(),
                      Timing.barred(due, new At(about)).stream()))
          .distinct()
          .forEach(reasons::add);
      new ReasonsOwed(standing.step(), facts).beforehand().forEach(reasons::add);
    }
    return reasons;
  }

  private List<Ask> asked(Step step) {
    return step.asks().stream()
        .filter(a -> a.onlyWhen().map(c -> c.judge(facts).answer() == Answer.YES).orElse(true))
        .toList();
  }

  private static List<Offer.Choice> plain(Step.Obligation obligation) {
    return obligation.answers().stream()
        .map(o -> new Offer.Choice(o.id(), o.label(), List.of(), Optional.empty()))
        .toList();
  }

  private static List<Offer.Choice> outcomes(Step.Endorsement its, StepStanding standing) {
    boolean noMore = its.hasSentBack(standing.answering().sentBack());
    return its.outcomes().stream()
        .map(
            o ->
                new Offer.Choice(
                    o.id(),
                    o.label(),
                    noMore && o.effect() == EndorsementOutcome.Effect.RETURNS
                        ? List.of(EndorsementJudge.noMore(its, o))
                        : List.of(),
                    Optional.empty()))
        .toList();
  }

  /** A body settles at a meeting, which has to be scheduled first. */
  private void settle(
      StepStanding standing, Step.Decision decision, String begins, List<Offer> offers) {
    Optional<Owner> who = standing.takenBy(facts);
    if (who.orElse(null) instanceof Owner.OfBody body) {
      offers.add(
          new Offer(
              Act.PLAN_MEETING,
              decision.id(),
              "Set the meeting of " + body.name() + " for: " + decision.name(),
              List.of(),
              List.of(),
              List.of()));
    }
    offers.add(
        new Offer(
            Act.SETTLE_DISAGREEMENT,
            decision.id(),
            begins
                + who.map(its -> ": with " + its.name()).orElse(": we cannot tell yet with whom"),
            who.isPresent() ? List.of() : List.of(nobodyTold(standing, decision)),
            new Options(facts).of(decision),
            asked(decision)));
  }

  private Reason nobodyTold(StepStanding standing, Step.Decision decision) {
    return standing
        .onRung()
        .map(
            at -> DisagreementJudge.notTold(at.ladder(), at.from(), facts, "Who settles", decision))
        .orElseGet(
            () ->
                Reason.of(
                    decision.rule(),
                    "Where a disagreement on “"
                        + decision.name()
                        + "” goes is not set by this framework."));
  }

  /**
   * Offers escalation to the next level, if there is one. The only option is that level's number.
   */
  private Optional<Offer> escalate(Step step, OnLadder at) {
    return at.next(facts)
        .filter(next -> at.settles(facts).isPresent() && next.owner().isPresent())
        .map(
            next -> {
              String to = "Let it go up to " + next.owner().map(Owner::name).orElse("");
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

  private void extensions(StepStanding standing, List<Offer> offers) {
    for (TimeLimit limit : standing.step().limits()) {
      limit
          .extension()
          .ifPresent(
              e ->
                  offers.add(
                      new Offer(
                          Act.EXTEND,
                          standing.step().id(),
                          "Change the date of: " + standing.step().name(),
                          List.of(),
                          List.of(
                              new Offer.Choice(
                                  limit.rule().id().value(),
                                  limit.rule().says(),
                                  List.of(),
                                  Optional.empty())),
                          List.of())));
    }
  }
}
