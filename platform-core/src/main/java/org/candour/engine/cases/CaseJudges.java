package org.candour.engine.cases;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.criteria.Value;
import org.candour.engine.files.FileJudge;
import org.candour.engine.involved.ActionJudge;
import org.candour.engine.involved.AskingJudge;
import org.candour.engine.moving.MoveJudge;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.retention.RetentionJudge;
import org.candour.engine.ruling.ErasureJudge;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.SomebodyElse;
import org.candour.form.Field;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AgenciesAsked;
import org.candour.journal.Happening.AgenciesNamed;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.AttendanceCorrected;
import org.candour.journal.Happening.CaseOpened;
import org.candour.journal.Happening.ChallengeAnswered;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.DayPlanned;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DisagreementEscalated;
import org.candour.journal.Happening.DisagreementRaised;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.journal.Happening.Extended;
import org.candour.journal.Happening.FactsRecorded;
import org.candour.journal.Happening.FileAttached;
import org.candour.journal.Happening.GoesByVersion;
import org.candour.journal.Happening.NoticeSent;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.journal.Happening.RetentionEnded;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.ScrutinyNoted;
import org.candour.journal.Happening.SittingCalledOff;
import org.candour.journal.Happening.SittingPlanned;
import org.candour.journal.Happening.StepDone;
import org.candour.journal.Happening.ValuesErased;
import org.candour.journal.StepOf;
import org.candour.pathway.Guard;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.rule.Nearest;
import org.candour.rule.Reason;

/**
 * Dispatches each case event to its validator. Uses {@code instanceof} chains because Java 17
 * cannot switch over a sealed type.
 */
public final class CaseJudges {
  private CaseJudges() {}

  static void judge(Happening what, CaseContext context, CaseFile caseFile, Judgement judgement) {
    if (SetAsideJudge.heard(what, context, judgement)) {
      return;
    }
    Optional<Reason> erased =
        caseFile.journal().stream()
            .filter(entry -> entry.what() instanceof RetentionEnded)
            .findFirst()
            .map(RetentionJudge::erased);
    if (erased.isPresent() && (what instanceof Corrected || !SetAsideJudge.isStillDone(what))) {
      judgement.against(erased);
      return;
    }
    if (what instanceof StepDone
        || what instanceof DecisionMade
        || what instanceof EndorsementGiven
        || what instanceof NoticeSent) {
      StepOf.in(what).ifPresent(of -> bySomebodyElse(of, context, caseFile, judgement));
    }
    if (what instanceof FactsRecorded it) {
      facts(it.answers(), context, judgement);
    } else if (what instanceof ReviewOpened it) {
      ReferralJudge.judge(it, context, judgement);
    } else if (what instanceof AgenciesNamed it) {
      agencies(it, context, judgement);
    } else if (what instanceof AgenciesAsked it) {
      asked(it, context, judgement);
    } else if (what instanceof StepDone it) {
      ObligationJudge.judge(it, context, caseFile, judgement);
    } else if (what instanceof NoticeSent it) {
      NoticeJudge.judge(it, context, caseFile, judgement);
    } else if (what instanceof SittingPlanned it) {
      PlanJudge.judge(it, context, judgement);
    } else if (what instanceof DayPlanned it) {
      PlanJudge.day(it, context, judgement);
    } else if (what instanceof SittingCalledOff it) {
      PlanJudge.calledOff(it, context, caseFile, judgement);
    } else if (what instanceof DecisionMade it) {
      DecisionJudge.judge(it, context, caseFile, judgement);
    } else if (what instanceof EndorsementGiven it) {
      EndorsementJudge.judge(it, context, caseFile, judgement);
    } else {
      others(what, context, caseFile, judgement);
    }
  }

  /**
   * Enforces separation of duties: a step may require a different person from the one who took
   * another step or made the referral.
   */
  private static void bySomebodyElse(
      StepOf of, CaseContext context, CaseFile caseFile, Judgement judgement) {
    Optional<ReviewStanding> review = context.assessment().review(of.review());
    Optional<StepStanding> taken = review.flatMap(its -> its.step(of.step()));
    if (taken.isEmpty()) {
      return;
    }
    SomebodyElse than =
        new SomebodyElse(taken.get().step(), context.authority(), context.proposal());
    for (Guard.Apart apart : taken.get().step().guard().apart()) {
      Optional<StepStanding> earlier = apart.step().flatMap(id -> review.get().step(id));
      String called =
          earlier.map(its -> "whoever did “" + its.step().name() + "”").orElse("whoever referred");
      Optional<Long> place =
          apart.step().isPresent()
              ? earlier.flatMap(StepStanding::place)
              : caseFile.journal().stream()
                  .filter(
                      entry ->
                          entry.effective()
                              && entry.what() instanceof ReviewOpened its
                              && its.review().equals(of.review()))
                  .map(Entry::place)
                  .findFirst();
      place
          .flatMap(its -> SomebodyElse.at(its, caseFile.journal()))
          .ifPresent(entry -> than.judge(apart, entry, called, judgement));
    }
  }

  private static void others(
      Happening what, CaseContext context, CaseFile caseFile, Judgement judgement) {
    if (what instanceof Extended it) {
      ExtensionJudge.judge(it, context, caseFile, judgement);
    } else if (what instanceof DisagreementRaised it) {
      DisagreementJudge.raised(it, context, judgement);
    } else if (what instanceof DisagreementEscalated it) {
      DisagreementJudge.escalated(it, context, judgement);
    } else if (what instanceof DisagreementSettled it) {
      DisagreementJudge.settled(it, context, caseFile, judgement);
    } else if (what instanceof Corrected it) {
      CorrectionJudge.judge(it, context, caseFile, judgement);
    } else if (what instanceof ValuesErased it) {
      ErasureJudge.judge(
          it, context.runs(), context.proposal().basis(), caseFile.journal(), judgement);
      if (context.runs()) {
        ScrutinyJudge.erased(it, caseFile, judgement);
        judgement.against(RetentionJudge.heldInCase(caseFile.journal()));
      }
    } else if (what instanceof OfRecord it) {
      new RetentionJudge(context.authority(), context.proposal(), judgement)
          .judge(it, caseFile.journal(), context.assessment());
    } else if (what instanceof AttendanceCorrected it) {
      attendance(it, context, caseFile, judgement);
    } else if (what instanceof Agreed it) {
      AgreementJudge.judge(it, context, caseFile, judgement);
    } else if (what instanceof RecordAnswered it) {
      new RecordAnswerJudge(it, context, caseFile, judgement).judge();
    } else if (what instanceof ScrutinyNoted it) {
      ScrutinyJudge.noted(it, context, judgement);
    } else if (what instanceof ChallengeAnswered it) {
      ScrutinyJudge.answered(it, context, caseFile, judgement);
    } else if (what instanceof FileAttached it) {
      new FileJudge(context.authority(), context.proposal().by().person(), judgement)
          .judge(
              it, context.assessment(), context.framework(), caseFile.journal(), context::stranger);
    } else if (what instanceof CaseOpened) {
      opened(context, judgement);
    } else if (what instanceof GoesByVersion it) {
      MoveJudge.judge(
          it,
          caseFile,
          context.assessment(),
          context.framework(),
          context.runs(),
          context.proposal().basis(),
          judgement);
    } else if (ActionJudge.hears(what)) {
      new ActionJudge(
              context.authority(),
              context.framework(),
              context.assessment(),
              caseFile,
              context.proposal(),
              judgement)
          .judge(what);
    } else if (!new AccessJudge(context, caseFile, judgement).heard(what)) {
      judgement.against(
          Reason.integrity("what", "That is written in the journal of a body, not of a case."));
    }
  }

  private static void opened(CaseContext context, Judgement judgement) {
    if (context.assessment().reference().isPresent()) {
      judgement.against(Reason.integrity("what", "This case has been opened already."));
    }
    judgement.against(context.stranger());
  }

  /**
   * This event accompanies a correction in the body's journal, which is where permission is
   * checked.
   */
  private static void attendance(
      AttendanceCorrected it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    boolean rests =
        caseFile.journal().stream()
            .flatMap(e -> e.what().restsOn().stream())
            .anyMatch(s -> s.isOf(it.body(), it.meeting(), it.item()));
    if (!rests) {
      judgement.against(
          Reason.integrity("item", "Nothing in this case rests on that item of that meeting."));
    }
    judgement.against(context.stranger());
  }

  /** Any user with a role may record facts. Unknown facts are refused by name. */
  static void facts(Map<String, Value> answers, CaseContext context, Judgement judgement) {
    judgement.against(context.stranger());
    Map<String, Field> known = context.framework().facts();
    answers.forEach(
        (id, value) -> {
          Field field = known.get(id);
          if (field == null) {
            judgement.against(unknown(id, id, known.keySet(), "fact"));
          } else {
            judgement.against(field.wrongWith(value));
          }
        });
    notAhead(answers, context, judgement);
  }

  /** Refuses future dates in facts, unless the framework allows them. */
  static void notAhead(Map<String, Value> facts, CaseContext context, Judgement judgement) {
    facts.forEach(
        (id, value) ->
            Optional.ofNullable(context.framework().facts().get(id))
                .flatMap(field -> field.stillToCome(value, context.proposal().now()))
                .ifPresent(judgement::against));
  }

  /**
   * Builds the refusal for an id that the framework does not define, suggesting the closest match.
   */
  public static Reason unknown(String id, String field, Set<String> known, String what) {
    String nearest = Nearest.question(id, known).map(" "::concat).orElse("");
    return Reason.input(field, "This framework has no " + what + " called “" + id + "”." + nearest);
  }

  private static void asked(AgenciesAsked it, CaseContext context, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(review -> context.step(review, it.step(), Step.Obligation.class, judgement))
        .ifPresent(
            standing ->
                new AskingJudge(
                        context.authority(),
                        context.framework(),
                        context.assessment().facts(),
                        context.proposal(),
                        judgement)
                    .judge(it, standing));
  }

  private static void agencies(AgenciesNamed it, CaseContext context, Judgement judgement) {
    if (it.review().equals(ReviewType.OF_CASE)) {
      judgement.against(
          Reason.input("review", "Agencies are asked in a review. Say which one it is."));
    } else {
      context
          .review(it.review(), judgement)
          .flatMap(ReviewStanding::closed)
          .ifPresent(closed -> judgement.against(closed.reason("Naming agencies")));
    }
    if (!context.runs()) {
      judgement.against(
          Reason.authority("The business unit names the agencies that are asked.")
              .toMend("Ask the business unit to add the agency."));
    }
    if (it.agencies().isEmpty()) {
      judgement.against(Reason.input("agencies", "Name at least one agency."));
    }
    Set<String> known = context.framework().agencies().keySet();
    it.agencies().stream()
        .filter(a -> !known.contains(a))
        .forEach(a -> judgement.against(unknown(a, "agencies", known, "agency")));
  }
}
