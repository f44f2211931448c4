package org.candour.engine.cases;

import java.util.Optional;
import org.candour.criteria.Facts;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.OnLadder;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Happening.DisagreementEscalated;
import org.candour.journal.Happening.DisagreementRaised;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.pathway.Ladder;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;

/**
 * Validates disagreements. A disagreement follows the framework's escalation path, and only the
 * level it has reached can settle it.
 */
final class DisagreementJudge {
  private DisagreementJudge() {}

  static void raised(DisagreementRaised it, CaseContext context, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.Decision.class, judgement))
        .ifPresent(standing -> raised(standing, context, judgement));
  }

  private static void raised(StepStanding standing, CaseContext context, Judgement judgement) {
    Step.Decision step = (Step.Decision) standing.step();
    if (step.ladder().isEmpty()) {
      judgement.against(
          Reason.of(
                  step.rule(),
                  "step",
                  "Where a disagreement on “"
                      + step.name()
                      + "” goes is not set by this framework.")
              .toMend("Record how the partners dealt with it in the decision's reasons."));
    }
    if (standing.state() == State.WITH_LADDER) {
      judgement.against(
          Reason.integrity(
                  "step", "A disagreement on “" + step.name() + "” has already been recorded.")
              .toMend("Record how it was settled."));
    } else if (standing.state() == State.NOT_ASKED && !standing.waitsFor().isEmpty()) {
      judgement.against(standing.waitsFor());
    } else if (!mayDisagree(standing, context)) {
      judgement.against(
          Reason.integrity(
                  "step", "“" + step.name() + "” is not open, so there is nothing to disagree on.")
              .toMend("Look at what the review waits for."));
    }
    // One dissenter is enough, so any member may record it without a meeting.
    if (!context.runs() && !context.holds(step.owner())) {
      judgement.against(
          Reason.authority(
                  "A disagreement is recorded by "
                      + step.owner().name()
                      + " or by the business unit.")
              .toMend("Ask the business unit to record it."));
    }
  }

  private static boolean mayDisagree(StepStanding standing, CaseContext context) {
    return standing.onRung().isEmpty()
        && (standing.state() == State.OPEN
            || standing.state() == State.RETURNED
            || context.toLookAtAgain(standing));
  }

  static void settled(
      DisagreementSettled it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.Decision.class, judgement))
        .ifPresent(standing -> new Settlement(it, standing, context, judgement).judge(caseFile));
  }

  /** Builds the refusal for settling or escalating before a disagreement has been recorded. */
  static Reason notReached(Step.Decision step, Optional<Ladder> ladder, String what) {
    return Reason.of(
            ladder.map(Ladder::rule).orElse(step.rule()),
            "step",
            "No disagreement on “"
                + step.name()
                + "” has been recorded, so there is nothing to "
                + what
                + ".")
        .toMend(
            "The question goes to "
                + step.owner().name()
                + " first. Record their disagreement before it goes up.");
  }

  /**
   * Builds the refusal for when the owner of the current escalation level cannot be determined.
   *
   * @param number the level reached
   * @param what the start of the sentence, such as "Who settles"
   */
  static Reason notTold(Ladder ladder, int number, Facts facts, String what, Step step) {
    String question = what + " “" + step.name() + "” in this case ";
    if (ladder.from(number, facts).isEmpty()) {
      return Reason.of(ladder.rule(), question + "is not set by this framework.")
          .toMend("Check the facts that say what kind of case this is.");
    }
    return Reason.of(ladder.rule(), question + "cannot be told from what is known.")
        .toMend(
            "Record in the facts of the case whether this is so: "
                + String.join("; ", ladder.notKnown(number, facts))
                + ".");
  }

  /** Builds the refusal for a meeting acting on a matter that is with a post holder. */
  static Reason notAtMeeting(Ladder ladder, Step step, Owner has) {
    return Reason.of(
            ladder.rule().at(Enforcement.REFUSE),
            "meeting",
            "“" + step.name() + "” is with " + has.name() + ", not with this meeting.")
        .toMend("Leave it to " + has.name() + ".");
  }

  /** A level cannot act on a disagreement before it arrives there. The same day is allowed. */
  static void afterItCame(OnLadder at, Step step, CaseContext context, Judgement judgement) {
    if (context.happened().day().isBefore(at.since().day())) {
      judgement.against(
          Reason.integrity(
                  "happened",
                  "The disagreement on “"
                      + step.name()
                      + "” came up on "
                      + at.since().words()
                      + ". You gave "
                      + context.happened().words()
                      + ".")
              .toMend("Check the date. If the other date is wrong, correct that first."));
    }
  }

  static void escalated(DisagreementEscalated it, CaseContext context, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.Decision.class, judgement))
        .ifPresent(
            standing ->
                standing
                    .ladder()
                    .filter(at -> standing.state() == State.WITH_LADDER)
                    .ifPresentOrElse(
                        at -> new Escalation(it, standing, at, context, judgement).judge(),
                        () -> judgement.against(nothingUp(standing, context))));
  }

  private static Reason nothingUp(StepStanding standing, CaseContext context) {
    Step.Decision step = (Step.Decision) standing.step();
    return notReached(step, step.ladder().map(context.framework().ladders()::get), "take up");
  }
}
