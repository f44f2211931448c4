package org.candour.engine.cases;

import java.util.Optional;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.OnLadder;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Happening.DayPlanned;
import org.candour.journal.Happening.SittingCalledOff;
import org.candour.journal.Happening.SittingPlanned;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.time.When;

/**
 * Validates putting a decision on a meeting's agenda, and planning the date of a step. Planning
 * ahead is always allowed.
 */
final class PlanJudge {
  private PlanJudge() {}

  static void judge(SittingPlanned it, CaseContext context, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.class, judgement))
        .ifPresent(
            standing -> {
              if (standing.step() instanceof Step.Decision) {
                judge(it, standing, context, judgement);
              } else {
                answered(it, standing, context, judgement);
              }
            });
  }

  /**
   * A body can also endorse another's decision at a meeting. No other kind of step goes on an
   * agenda.
   */
  private static void answered(
      SittingPlanned it, StepStanding standing, CaseContext context, Judgement judgement) {
    Step step = standing.step();
    if (!(step instanceof Step.Endorsement) || !is(step.owner(), it)) {
      judgement.against(
          Reason.integrity(
                  "step", "“" + step.name() + "” is not for this meeting to decide or to answer.")
              .toMend("Choose another step."));
    }
    if (standing.state() == State.NOT_ASKED) {
      judgement.against(context.notAsked(standing));
    }
    if (!context.runs() && !context.holds(step.owner())) {
      judgement.against(notByThem());
    }
  }

  private static Reason notByThem() {
    return Reason.authority("The agenda is set by the business unit or by a member of the body.")
        .toMend("Ask the business unit to put it on the agenda.");
  }

  /** Validates a planned date, which the step's owner or the business unit may set. */
  static void day(DayPlanned it, CaseContext context, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.class, judgement))
        .ifPresent(standing -> day(it, standing, context, judgement));
  }

  private static void day(
      DayPlanned it, StepStanding standing, CaseContext context, Judgement judgement) {
    Step step = standing.step();
    if (standing.state() == State.NOT_ASKED) {
      judgement.against(context.notAsked(standing));
    }
    if (standing.state() == State.MET) {
      judgement.against(
          Reason.integrity(
                  "step",
                  "“" + step.name() + "” has already been recorded, so its day no longer changes.")
              .toMend("If what was recorded is wrong, correct that entry."));
    }
    if (!context.runs() && !context.holds(step.owner())) {
      judgement.against(
          Reason.authority(
                  "The day of “"
                      + step.name()
                      + "” is set by "
                      + step.owner().name()
                      + " or by the business unit.")
              .toMend("Ask the business unit to set it."));
    }
    if (!context.reported()) {
      new Timing(context.framework(), standing, judgement).planned(it.on(), "on");
      leavesTime(it.review(), standing, it.on(), context, judgement);
    }
  }

  private static void judge(
      SittingPlanned it, StepStanding standing, CaseContext context, Judgement judgement) {
    Step.Decision step = (Step.Decision) standing.step();
    Optional<OnLadder> rung = standing.onRung();
    Optional<Owner> taker = standing.takenBy(context.assessment().facts());
    boolean toSettle = rung.isPresent() && taker.filter(owner -> is(owner, it)).isPresent();
    if (!toSettle) {
      DecisionJudge.open(step, standing, context, judgement);
    } else if (standing.state() == State.MET && !context.toLookAtAgain(standing)) {
      judgement.against(DecisionJudge.decided(standing));
    }
    if (standing.state() == State.NOT_ASKED) {
      judgement.against(context.notAsked(standing));
    }
    Owner decides = toSettle ? taker.get() : step.owner();
    if (!is(decides, it)) {
      judgement.against(notThisMeeting(step, rung, taker.orElse(decides)));
    }
    if (!context.runs() && !context.holds(decides)) {
      judgement.against(notByThem());
    }
    if (!context.reported()) {
      new Timing(context.framework(), standing, judgement).planned(it.on(), "startsAt");
      leavesTime(it.review(), standing, it.on(), context, judgement);
    }
  }

  private static Reason notThisMeeting(Step.Decision step, Optional<OnLadder> rung, Owner takes) {
    return rung.map(at -> DisagreementJudge.notAtMeeting(at.ladder(), step, takes))
        .orElseGet(
            () ->
                Reason.of(
                        step.rule(),
                        "body",
                        "“"
                            + step.name()
                            + "” is decided by "
                            + takes.name()
                            + ", not by this meeting.")
                    .toMend("Leave it to " + takes.name() + "."));
  }

  /**
   * This event accompanies an entry in the body's journal, which is where the cancellation is
   * validated.
   */
  static void calledOff(
      SittingCalledOff it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    boolean planned =
        caseFile.journal().stream()
            .anyMatch(
                e ->
                    e.what() instanceof SittingPlanned plan
                        && plan.meeting().equals(it.meeting())
                        && plan.item().equals(it.item()));
    if (!planned) {
      judgement.against(
          Reason.integrity("meeting", "This case is not on the agenda of that meeting."));
    }
    judgement.against(context.stranger());
  }

  /**
   * Notes each following step that is left no time. The date is omitted because it may be personal
   * data.
   */
  private static void leavesTime(
      String review, StepStanding standing, When on, CaseContext context, Judgement judgement) {
    context.assessment().review(review).stream()
        .flatMap(its -> new Following(its, standing.step().id()).leftNoDay(on.day()).stream())
        .forEach(
            due ->
                judgement.note(
                    Optional.of(due.rule()),
                    "This leaves no day for “" + due.stepName() + "”, which has to follow."));
  }

  private static boolean is(Owner owner, SittingPlanned planned) {
    return owner instanceof Owner.OfBody body && body.body().equals(planned.body());
  }
}
