package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.OnLadder;
import org.candour.engine.progress.Options;
import org.candour.engine.progress.ReviewRecord;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.sitting.BodyDecision;
import org.candour.engine.sitting.ChairRules;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Sitting;
import org.candour.journal.StepOf;
import org.candour.pathway.Choice;
import org.candour.pathway.Ladder;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/**
 * Validates a decision: who takes it, whether they are quorate and in agreement, and the answers
 * that must accompany it.
 */
final class DecisionJudge {
  private DecisionJudge() {}

  static void judge(DecisionMade it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.Decision.class, judgement))
        .ifPresent(standing -> judge(it, standing, context, caseFile, judgement));
  }

  private static void judge(
      DecisionMade it,
      StepStanding standing,
      CaseContext context,
      CaseFile caseFile,
      Judgement judgement) {
    Step.Decision step = (Step.Decision) standing.step();
    open(step, standing, context, judgement);
    context.timely(standing, judgement);
    context.barred(it.review(), standing, it.option(), judgement);
    option(it.option(), step, context, judgement);
    ReferralJudge.Asks.judge(
        step.asks(), it.option(), it.answers(), context.assessment().facts(), judgement);
    it.adopts().ifPresent(place -> adopts(place, it, it.option(), caseFile, judgement));
    if (step.owner() instanceof Owner.OfBody body) {
      atMeeting(it.sitting(), step, body, Optional.empty(), context, judgement);
    } else {
      judgement.against(context.mayAct(step.owner(), step.rule(), step.name()));
    }
    tests(it.review(), context, judgement);
    ScrutinyJudge.beforeDeciding(context, caseFile, judgement);
  }

  /** Stores the result of each of the review's criteria tests with the decision. */
  static void tests(String review, CaseContext context, Judgement judgement) {
    context
        .assessment()
        .review(review)
        .ifPresent(r -> r.tests().forEach(t -> judgement.found(t.test().rule(), t.finding())));
  }

  /** Checks that the body may act at this meeting and that the caller may record it. */
  static void atMeeting(
      Optional<Sitting> at,
      Step step,
      Owner.OfBody body,
      Optional<OnLadder> rung,
      CaseContext context,
      Judgement judgement) {
    new BodyDecision(
            context.framework(),
            context.assessment().facts(),
            context.happened().day(),
            step,
            body,
            rung,
            judgement)
        .judge(at);
    at.ifPresent(sitting -> mayRecord(sitting, body, context, judgement));
  }

  /**
   * A body's act at a meeting is recorded by the business unit or by a member who was seated there.
   */
  static void mayRecord(
      Sitting sitting, Owner.OfBody body, CaseContext context, Judgement judgement) {
    boolean present =
        sitting.present().stream()
            .anyMatch(a -> a.as().seated() && a.person().equals(context.proposal().by().person()));
    if (!present && !context.runs()) {
      judgement.against(
          Reason.authority(
                  "A decision of "
                      + body.name()
                      + " is recorded by the business unit or by a member who was there.")
              .toMend("Ask the business unit to record it."));
    } else if (!context.runs() && !chairs(sitting, body, context)) {
      judgement.waits(
          "Recorded by a member. It counts once whoever chaired the meeting, or the business unit,"
              + " has confirmed it.");
    }
  }

  /** Returns whether the caller chaired the meeting in accordance with the framework. */
  private static boolean chairs(Sitting sitting, Owner.OfBody body, CaseContext context) {
    PersonId person = context.proposal().by().person();
    return sitting.chair().equals(Optional.of(person))
        && Optional.ofNullable(context.framework().bodies().get(body.body()))
            .map(
                its ->
                    ChairRules.of(
                        its,
                        sitting,
                        context.assessment().facts(),
                        context.happened().day(),
                        context.framework().register()))
            .filter(rules -> rules.asked() && rules.may(sitting).contains(person))
            .isPresent();
  }

  /**
   * Checks that the decision is open. It can be retaken only if an endorser sent it back or a
   * correction showed it to be invalid. A decision settled by escalation then returns to that
   * level.
   */
  static void open(
      Step.Decision step, StepStanding standing, CaseContext context, Judgement judgement) {
    if (standing.state() == State.MET && !context.toLookAtAgain(standing)) {
      judgement.against(decided(standing));
    } else if (standing.state() != State.WITH_LADDER && standing.onRung().isPresent()) {
      String who = onLadder(standing, context);
      judgement.against(
          withLadder(
              step,
              context,
              "The disagreement on “" + step.name() + "” was settled by " + who + ".",
              "Ask " + who + " to look at it again."));
    }
    if (standing.state() == State.WITH_LADDER) {
      String who = onLadder(standing, context);
      judgement.against(
          withLadder(
              step,
              context,
              "Those who decide “" + step.name() + "” disagreed, so it now lies with " + who + ".",
              "Record how " + who + " settled it."));
    }
  }

  static Reason decided(StepStanding standing) {
    return Reason.integrity(
            "step",
            "“"
                + standing.step().name()
                + "” has already been decided: "
                + standing.outcomeLabel().orElse("")
                + ".")
        .toMend("If what was recorded is wrong, correct that entry.");
  }

  private static String onLadder(StepStanding standing, CaseContext context) {
    return standing
        .takenBy(context.assessment().facts())
        .map(Owner::name)
        .orElse("those the framework names");
  }

  private static Reason withLadder(
      Step.Decision step, CaseContext context, String says, String remedy) {
    Optional<Ladder> ladder = step.ladder().map(context.framework().ladders()::get);
    return Reason.of(ladder.map(Ladder::rule).orElse(step.rule()), "step", says).toMend(remedy);
  }

  static void option(String option, Step.Decision step, CaseContext context, Judgement judgement) {
    Optional<Choice> choice = step.option(option);
    if (choice.isEmpty()) {
      List<String> labels = step.options().stream().map(Choice::label).toList();
      judgement.against(
          Reason.input(
                  "option",
                  "“"
                      + step.name()
                      + "” has no such option. Choose one of: "
                      + String.join(", ", labels)
                      + ".")
              .restingOn(step.rule()));
    } else {
      judgement.against(new Options(context.assessment().facts()).withheld(step, choice.get()));
    }
  }

  /** Only a report without effect can be adopted, and only for the same step and option. */
  static void adopts(
      long place, Happening it, String option, CaseFile caseFile, Judgement judgement) {
    boolean fits =
        caseFile.journal().stream()
            .filter(e -> e.place() == place && !e.effective())
            .map(Entry::what)
            .anyMatch(
                w ->
                    w.getClass() == it.getClass()
                        && StepOf.in(w).equals(StepOf.in(it))
                        && ReviewRecord.comesTo(w).equals(Optional.of(option)));
    if (!fits) {
      judgement.against(
          Reason.integrity(
                  "adopts",
                  "There is no report without effect of this same decision at that place.")
              .toMend("Choose the report that is to be adopted, or record a new decision."));
    }
  }
}
