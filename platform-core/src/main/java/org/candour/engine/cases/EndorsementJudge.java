package org.candour.engine.cases;

import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/**
 * Validates an endorsement: there must be a decision to endorse, and the caller must be its
 * endorser.
 */
final class EndorsementJudge {
  private EndorsementJudge() {}

  static void judge(
      EndorsementGiven it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.Endorsement.class, judgement))
        .ifPresent(
            standing -> {
              possible(it, standing, context, judgement);
              by(it, standing, context, caseFile, judgement);
            });
  }

  /** An answer given in time may still be reported after the deadline. */
  private static boolean answeredAlready(StepStanding standing, CaseContext context) {
    boolean inTime =
        standing
            .answering()
            .silence()
            .map(silent -> context.happened().start().isBefore(silent.since()))
            .orElse(false);
    return (standing.state() == State.MET || standing.state() == State.RETURNED)
        && !inTime
        && !context.toLookAtAgain(standing);
  }

  private static Reason answered(StepStanding standing) {
    return standing
        .answering()
        .silence()
        .map(
            silent ->
                silent
                    .why()
                    .toMend(
                        "If it was answered in time, record that as a report with the day it was"
                            + " answered."))
        .orElseGet(() -> given(standing));
  }

  private static Reason given(StepStanding standing) {
    return Reason.integrity(
            "step",
            "“"
                + standing.step().name()
                + "” has already been answered: "
                + standing.outcomeLabel().orElse("")
                + ".")
        .toMend(
            standing.state() == State.RETURNED
                ? "It can be answered again once there is a new decision."
                : "If what was recorded is wrong, correct that entry.");
  }

  /** Builds the refusal for sending a decision back more often than allowed. */
  static Reason noMore(Step.Endorsement step, EndorsementOutcome outcome) {
    return Reason.of(
            step.rule(),
            "outcome",
            "“"
                + outcome.label()
                + "” would send the decision back again, and “"
                + step.name()
                + "” has done so as often as it may.")
        .toMend("Choose another answer.");
  }

  /** Checks that this answer can be given now, regardless of who gives it. */
  static void possible(
      EndorsementGiven it, StepStanding standing, CaseContext context, Judgement judgement) {
    Step.Endorsement step = (Step.Endorsement) standing.step();
    if (answeredAlready(standing, context)) {
      judgement.against(answered(standing));
    }
    context.timely(standing, judgement);
    context.barred(it.review(), standing, it.outcome(), judgement);
    if (step.outcome(it.outcome()).isEmpty()) {
      String options =
          step.outcomes().stream().map(EndorsementOutcome::label).collect(Collectors.joining(", "));
      judgement.against(
          Reason.input("outcome", "Choose one of: " + options + ".").restingOn(step.rule()));
    }
    step.outcome(it.outcome())
        .filter(outcome -> outcome.effect() == EndorsementOutcome.Effect.RETURNS)
        .filter(outcome -> step.hasSentBack(standing.answering().sentBack()))
        .ifPresent(outcome -> judgement.against(noMore(step, outcome)));
    step.outcome(it.outcome())
        .flatMap(EndorsementOutcome::instead)
        .ifPresent(option -> instead(option, it.review(), step, context, judgement));
    ReferralJudge.Asks.judge(
        step.asks(), it.outcome(), it.answers(), context.assessment().facts(), judgement);
  }

  /** An endorser cannot substitute an option that could not have been decided in this case. */
  private static void instead(
      String option,
      String review,
      Step.Endorsement step,
      CaseContext context,
      Judgement judgement) {
    context
        .assessment()
        .review(review)
        .flatMap(its -> its.step(step.of()))
        .ifPresent(
            decision -> {
              context.barred(review, decision, option, judgement);
              DecisionJudge.option(option, (Step.Decision) decision.step(), context, judgement);
            });
  }

  private static void by(
      EndorsementGiven it,
      StepStanding standing,
      CaseContext context,
      CaseFile caseFile,
      Judgement judgement) {
    Step step = standing.step();
    if (!(step.owner() instanceof Owner.OfBody body)) {
      judgement.against(context.mayAct(step.owner(), step.rule(), step.name()));
    } else if (it.sitting().isPresent()) {
      DecisionJudge.atMeeting(it.sitting(), step, body, Optional.empty(), context, judgement);
    } else {
      context.together(
          body,
          step,
          judgement,
          () ->
              new MembersAgreed(
                  context,
                  body,
                  Optional.empty(),
                  MembersAgreed.to(
                      Agreed.to(it), AgreementJudge.since(standing, context), context, caseFile),
                  step.rule()));
    }
  }
}
