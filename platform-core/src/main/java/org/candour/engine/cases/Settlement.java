package org.candour.engine.cases;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.criteria.Facts;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.OnLadder;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Sitting;
import org.candour.pathway.Ladder;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/**
 * Validates the settlement of a disagreement by the escalation level it has reached. If that is a
 * body, the settlement is validated like any other decision of the body.
 */
record Settlement(
    DisagreementSettled it, StepStanding standing, CaseContext context, Judgement judgement) {

  void judge(CaseFile caseFile) {
    Step.Decision step = (Step.Decision) standing.step();
    possible(caseFile);
    ladder(step).ifPresent(l -> by(l, step, caseFile));
    DecisionJudge.tests(it.review(), context, judgement);
  }

  /** Checks that this settlement is possible now, regardless of who makes it. */
  void possible(CaseFile caseFile) {
    Step.Decision step = (Step.Decision) standing.step();
    open(step);
    context.timely(standing, judgement);
    context.barred(it.review(), standing, it.option(), judgement);
    DecisionJudge.option(it.option(), step, context, judgement);
    ReferralJudge.Asks.judge(
        step.asks(), it.option(), it.answers(), context.assessment().facts(), judgement);
    it.adopts()
        .ifPresent(place -> DecisionJudge.adopts(place, it, it.option(), caseFile, judgement));
    ScrutinyJudge.beforeDeciding(context, caseFile, judgement);
  }

  private Optional<Ladder> ladder(Step.Decision step) {
    return step.ladder().map(context.framework().ladders()::get);
  }

  /** A disagreement is settled once, unless the settlement needs reconsidering. */
  private void open(Step.Decision step) {
    if (standing.state() != State.WITH_LADDER && standing.onRung().isPresent()) {
      if (standing.state() == State.MET && !context.toLookAtAgain(standing)) {
        judgement.against(DecisionJudge.decided(standing));
      }
    } else if (standing.state() != State.WITH_LADDER) {
      judgement.against(DisagreementJudge.notReached(step, ladder(step), "settle"));
    }
    standing.onRung().ifPresent(at -> DisagreementJudge.afterItCame(at, step, context, judgement));
  }

  private void by(Ladder ladder, Step.Decision step, CaseFile caseFile) {
    Facts facts = context.assessment().facts();
    int from = standing.onRung().map(OnLadder::from).orElse(1);
    Optional<Ladder.Reached> reached = ladder.from(from, facts);
    Optional<Owner> settles = reached.flatMap(Ladder.Reached::owner);
    if (settles.isEmpty()) {
      judgement.against(DisagreementJudge.notTold(ladder, from, facts, "Who settles", step));
    } else if (standing.onRung().isPresent() && skips(ladder, reached.get(), settles.get())) {
      judgement.against(
          Reason.of(
                  ladder.rule(),
                  "step",
                  "“"
                      + step.name()
                      + "” is with "
                      + settles.get().name()
                      + ", and no rung is skipped.")
              .toMend("Ask " + settles.get().name() + " to settle it, or to let it go up to you."));
    } else if (settles.get() instanceof Owner.OfBody body) {
      ofBody(ladder, from, step, body, caseFile);
    } else if (it.sitting().isPresent()) {
      judgement.against(DisagreementJudge.notAtMeeting(ladder, step, settles.get()));
    } else {
      judgement.against(context.mayAct(settles.get(), ladder.rule(), "Settle: " + step.name()));
    }
  }

  /** A body settles at a meeting or by the individual agreement of its members. */
  private void ofBody(
      Ladder ladder, int from, Step.Decision step, Owner.OfBody body, CaseFile caseFile) {
    OnLadder at =
        standing.onRung().orElseGet(() -> new OnLadder(ladder, from, context.happened(), 0L));
    Agreed asked = Agreed.to(it);
    boolean told = context.runs() && context.reported();
    if (it.sitting().isEmpty()
        && (told || !MembersAgreed.last(asked, at.place(), context, caseFile).isEmpty())) {
      context.together(
          body,
          step,
          judgement,
          () ->
              new MembersAgreed(
                  context,
                  body,
                  step.businessIn(context.assessment().facts()),
                  MembersAgreed.to(asked, at.place(), context, caseFile),
                  ladder.rule()));
      return;
    }
    DecisionJudge.atMeeting(it.sitting(), step, body, Optional.of(at), context, judgement);
    if (it.sitting().isEmpty()) {
      mayTell(ladder, step, body);
    }
  }

  /**
   * Checks that the caller may record the body's settlement at all, before asking for the meeting.
   */
  private void mayTell(Ladder ladder, Step.Decision step, Owner.OfBody body) {
    if (!context.runs()) {
      judgement.against(context.mayAct(body, ladder.rule(), "Settle: " + step.name()));
    }
  }

  /** Returns whether the settlement comes from a higher level than the disagreement has reached. */
  private boolean skips(Ladder ladder, Ladder.Reached reached, Owner settles) {
    Stream<Owner> higher =
        IntStream.rangeClosed(reached.number() + 1, ladder.rungs().size())
            .boxed()
            .flatMap(rung -> ladder.from(rung, context.assessment().facts()).stream())
            .flatMap(rung -> rung.owner().stream());
    return it.sitting()
        .map(Sitting::body)
        .map(met -> !is(settles, met) && higher.anyMatch(owner -> is(owner, met)))
        .orElseGet(() -> !context.holds(settles) && higher.anyMatch(context::holds));
  }

  private static boolean is(Owner owner, String body) {
    return owner instanceof Owner.OfBody its && its.body().equals(body);
  }
}
