package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.criteria.Answer;
import org.candour.criteria.Finding;
import org.candour.engine.progress.Blocks;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.ruling.Judgement;
import org.candour.form.Ask;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.rule.Nearest;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/**
 * Validates that a referral is complete and comes from a permitted referrer. It never decides
 * whether the review's criteria are met.
 */
public final class ReferralJudge {
  private ReferralJudge() {}

  static void judge(ReviewOpened it, CaseContext context, Judgement judgement) {
    Map<String, ReviewType> types = context.framework().reviews();
    ReviewType type = types.get(it.type());
    if (type == null) {
      judgement.against(CaseJudges.unknown(it.type(), "type", types.keySet(), "type of review"));
      return;
    }
    agency(it.agency(), context, judgement);
    context
        .assessment()
        .review(it.review())
        .ifPresent(
            r ->
                judgement.against(
                    Reason.integrity("review", "This case already has that review.")));
    mayRefer(type, context, judgement);
    fits(type, context, judgement);
    type.until()
        .filter(last -> context.happened().day().isAfter(last))
        .ifPresent(last -> judgement.against(ended(type, last)));
    judgement.against(
        new Blocks(context.assessment().reviews(), context.assessment().facts())
            .against(type.id(), type.name()));
    Asks.judge(type.referral().asks(), "", it.answers(), context.assessment().facts(), judgement);
    ReviewStanding.tests(type, context.assessment().facts())
        .forEach(t -> judgement.found(t.test().rule(), t.finding()));
  }

  /**
   * A user refers for an agency they represent; the business unit records referrals received from
   * others.
   */
  private static void agency(String agency, CaseContext context, Judgement judgement) {
    if (!context.framework().agencies().containsKey(agency)) {
      judgement.against(
          CaseJudges.unknown(agency, "agency", context.framework().agencies().keySet(), "agency"));
    } else if (!context.runs() && !context.worksFor(agency)) {
      judgement.against(
          Reason.authority(
                  "You can refer only for an agency that you act for, and you hold nothing for "
                      + context.framework().register().agencyName(agency)
                      + ".")
              .toMend("Choose your own agency, or ask the business unit to record the referral."));
    }
  }

  private static void mayRefer(ReviewType type, CaseContext context, Judgement judgement) {
    ReviewType.Referral referral = type.referral();
    boolean may =
        context.runs()
            || (referral.by().isEmpty()
                ? context.belongs()
                : referral.by().stream().anyMatch(context::holds));
    if (!may) {
      String who = referral.by().stream().map(Owner::name).collect(Collectors.joining(", "));
      judgement.against(
          Reason.authority(
                  "A referral for “"
                      + type.name()
                      + "” comes from "
                      + (who.isEmpty() ? "an agency of this partnership" : who)
                      + ".")
              .restingOn(referral.rule())
              .toMend("Ask one of them to refer, or ask the business unit."));
    }
  }

  private static void fits(ReviewType type, CaseContext context, Judgement judgement) {
    type.onlyWhen()
        .map(c -> c.judge(context.assessment().facts()))
        .filter(f -> f.answer() != Answer.YES)
        .ifPresent(f -> judgement.against(notFor(type, f)));
  }

  private static Reason ended(ReviewType type, LocalDate last) {
    return Reason.of(
            type.rule(),
            "type",
            "“"
                + type.name()
                + "” takes no referral after "
                + Civil.words(last)
                + ". The reviews that began by then go on.")
        .toMend("Choose another type of review, or check when the referral was received.");
  }

  private static Reason notFor(ReviewType type, Finding finding) {
    String says =
        finding.answer() == Answer.NO
            ? "“" + type.name() + "” is not for this case, because " + finding.why() + "."
            : "“" + type.name() + "” cannot be chosen while " + finding.why() + ".";
    return Reason.of(type.rule(), "type", says)
        .toMend(
            type.otherwise()
                .filter(where -> finding.answer() == Answer.NO)
                .orElse("Check the facts, or choose another type of review."));
  }

  /** Validates the answers to one set of questions. */
  static final class Asks {
    private Asks() {}

    static void judge(
        java.util.List<Ask> asks,
        String option,
        Map<String, org.candour.criteria.Value> answers,
        org.candour.criteria.Facts facts,
        Judgement judgement) {
      asks.stream()
          .filter(a -> a.applies(option, facts))
          .forEach(a -> judgement.against(a.wrongWith(answers, facts)));
      Set<String> known = asks.stream().map(a -> a.field().id()).collect(Collectors.toSet());
      answers.keySet().stream()
          .filter(id -> !known.contains(id) && !id.equals(WHY))
          .forEach(id -> judgement.against(notAsked(id, known)));
    }
  }

  private static Reason notAsked(String id, Set<String> known) {
    String nearest = Nearest.question(id, known).map(" "::concat).orElse("");
    return Reason.input(id, "No question called “" + id + "” is asked here." + nearest);
  }

  /** The answer key that holds the reason for overriding a rule. */
  public static final String WHY = "why";
}
