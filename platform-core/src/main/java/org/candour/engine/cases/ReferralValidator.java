package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.Agency;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewEvent.ReviewContinued;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.SpellingSuggester;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.DisagreementBlocks;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Gaps;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.validation.FactsAnswered;
import org.candour.engine.validation.UnknownIds;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates that a referral is complete and comes from a permitted referrer. It never decides
 * whether the review's criteria are met.
 */
public final class ReferralValidator {
  private ReferralValidator() {}

  static void validate(ReviewOpened reviewOpened, CaseContext context, ValidationResult result) {
    Map<String, ReviewType> types = context.framework().reviews();
    ReviewType type = types.get(reviewOpened.type());
    if (type == null) {
      result.addViolation(
          UnknownIds.refusal(reviewOpened.type(), "type", types.keySet(), "type of review"));
      return;
    }
    MatterValidator.validateOpening(reviewOpened, type, context, result);
    Map<String, Value> answers = new HashMap<>(reviewOpened.answers());
    Optional<ReviewContinued> decided = ContinuationValidator.decidedWith(reviewOpened, context);
    if (decided.isPresent()) {
      ContinuationValidator.validateOpening(decided.get(), type, context, result);
    } else if (!type.isMatter()) {
      validateReferrer(reviewOpened, context, result);
      Referrer.FIELDS.forEach(field -> answers.remove(field.id()));
      requirePermissionToRefer(type, context, result);
    }
    context
        .assessment()
        .review(reviewOpened.review())
        .ifPresent(
            r ->
                result.addViolation(
                    Reason.integrity("review", "This case already has that review.")));
    checkTypeApplies(type, context, result);
    type.referral()
        .warningsFor(context.assessment().facts())
        .forEach(warning -> result.note(Optional.of(warning.rule()), warning.advice()));
    type.until()
        .filter(last -> context.happened().day().isAfter(last))
        .ifPresent(last -> result.addViolation(ended(type, last)));
    result.addViolation(
        new DisagreementBlocks(context.assessment().reviews(), context.assessment().facts())
            .against(type.id(), type.name()));
    CaseReferrals earlier =
        new CaseReferrals(context.caseFile().journal(), context.caseFile().frameworks().versions());
    AnswerSetValidator.validate(
        decided.isPresent() ? List.of() : earlier.stillToAsk(type.referral().questions()),
        "",
        answers,
        context.assessment().facts(),
        result);
    ReviewStatus.tests(type, context.assessment().facts())
        .forEach(t -> result.recordFinding(t.test().rule(), t.finding()));
  }

  private static void validateReferrer(
      ReviewOpened opened, CaseContext context, ValidationResult result) {
    result.addViolation(Referrer.validate(opened.answers()));
    if (!opened.agency().isEmpty() || !context.isBusinessUnit()) {
      validateAgency(opened.agency(), context, result);
    } else {
      result.addViolation(Referrer.missingOrganisation(opened.answers()));
    }
  }

  /**
   * A user refers for an agency they represent; the business unit records referrals received from
   * others.
   */
  private static void validateAgency(String agency, CaseContext context, ValidationResult result) {
    if (!context.framework().agencies().containsKey(agency)) {
      result.addViolation(
          UnknownIds.refusal(agency, "agency", context.framework().agencies().keySet(), "agency"));
    } else if (!context.isBusinessUnit() && !context.worksFor(agency)) {
      // Anyone can try an id, and must not learn from this who is in the directory.
      String name =
          context
              .framework()
              .register()
              .agency(agency)
              .filter(known -> !known.isOrganisation())
              .map(Agency::name)
              .orElse("that organisation");
      result.addViolation(
          Reason.authority(
                  "You can only make a referral for your own agency. You have no role with "
                      + name
                      + ".")
              .withRemedy(
                  "Select your own agency, or ask the business unit to record the referral."));
    }
  }

  private static void requirePermissionToRefer(
      ReviewType type, CaseContext context, ValidationResult result) {
    ReviewType.Referral referral = type.referral();
    boolean allowed =
        context.isBusinessUnit()
            || (referral.by().isEmpty()
                ? context.canRecordContent()
                : referral.by().stream().anyMatch(context::holdsBeforeReferral));
    if (!allowed) {
      result.addViolation(notPermitted(type));
    }
  }

  static Reason notPermitted(ReviewType type) {
    String referrers =
        type.referral().by().stream().map(Owner::name).collect(Collectors.joining(", "));
    return Reason.authority(
            "A referral for “"
                + type.name()
                + "” must come from "
                + (referrers.isEmpty() ? "an agency in this partnership" : referrers)
                + ".")
        .withRule(type.referral().rule())
        .withRemedy("Ask one of them to make the referral, or contact the business unit.");
  }

  private static void checkTypeApplies(
      ReviewType type, CaseContext context, ValidationResult result) {
    // What the referrer says outweighs what the referral would state for them.
    Map<String, Value> said = new HashMap<>();
    context.proposal().events().stream()
        .filter(ReviewEvent.FactsRecorded.class::isInstance)
        .forEach(facts -> said.putAll(facts.answers()));
    said.keySet().retainAll(FactsAnswered.byReferral(type, context.framework()).keySet());
    type.onlyWhen()
        .map(c -> c.evaluate(context.assessment().facts().with(said)))
        .filter(f -> f.answer() != Answer.YES)
        .ifPresent(f -> result.addViolation(notApplicable(type, f)));
  }

  private static Reason ended(ReviewType type, LocalDate last) {
    return Reason.of(
            type.rule(),
            "type",
            "“"
                + type.name()
                + "” closed to new referrals after "
                + LondonTime.format(last)
                + ". Reviews that had already started will continue.")
        .withRemedy(
            "Select a different type of review, or check the date the referral was received.");
  }

  private static Reason notApplicable(ReviewType type, Finding finding) {
    String message =
        finding.answer() == Answer.NO
            ? "“" + type.name() + "” is not for this case, because " + finding.why() + "."
            : "“" + type.name() + "” cannot be chosen while " + finding.why() + ".";
    return Reason.of(type.rule(), "type", message)
        .withRemedy(
            type.otherwise()
                .filter(where -> finding.answer() == Answer.NO)
                .orElse("Check the case details, or select a different type of review."));
  }

  /** Validates the answers to one set of questions. */
  static final class AnswerSetValidator {
    private AnswerSetValidator() {}

    /** A question that each subject answers in their own details is satisfied by any of them. */
    private static Optional<Reason> validateForSubjects(
        PathwayQuestion question, Map<String, Value> answers, Facts facts) {
      if (question.isAnswered(answers)) {
        return question.validate(answers);
      }
      if (question.mustBe().isEmpty()
          || facts.bySubject().values().stream()
              .anyMatch(own -> question.validate(own.values()).isEmpty())) {
        return Optional.empty();
      }
      return question
          .validate(facts.values())
          .map(reason -> reason.withRemedy("Answer it for each subject in the case details."));
    }

    /** A past decision may lack the criteria that the policy marks as newly required. */
    static void validateDecision(
        Step.Decision step,
        String option,
        Map<String, Value> answers,
        CaseContext context,
        ValidationResult result) {
      Facts facts = context.assessment().facts();
      List<PathwayQuestion> others = new ArrayList<>();
      for (PathwayQuestion question : step.questions()) {
        String id = question.field().id();
        if (step.goesBack(option)
            && context.framework().facts().containsKey(id)
            && !answers.containsKey(id)
            && question.onlyFor().isEmpty()) {
          continue; // A decision is often deferred because the criteria cannot be answered yet.
        }
        boolean omittedCriterion =
            question.newlyRequired()
                && context.framework().facts().containsKey(id)
                && !answers.containsKey(id);
        if (!omittedCriterion) {
          others.add(question);
        } else if (question.concerns(option, facts)) {
          question
              .validate(answers)
              .ifPresent(reason -> result.addRequirement(reason, Gaps.without(question)));
        }
      }
      validate(others, option, answers, facts, result);
    }

    static void validate(
        java.util.List<PathwayQuestion> questions,
        String option,
        Map<String, Value> answers,
        org.candour.domain.criteria.Facts facts,
        ValidationResult result) {
      questions.stream()
          .filter(a -> facts.isAnsweredForEach(a.field().id()) && a.meetsConditions(option, facts))
          .forEach(a -> result.addViolation(validateForSubjects(a, answers, facts)));
      questions.stream()
          .filter(a -> a.concerns(option, facts))
          .forEach(a -> result.addViolation(a.validate(answers, facts)));
      Set<String> known = questions.stream().map(a -> a.field().id()).collect(Collectors.toSet());
      answers.keySet().stream()
          .filter(id -> !known.contains(id) && !id.equals(WHY))
          .forEach(id -> result.addViolation(notAsked(id, known)));
    }
  }

  private static Reason notAsked(String id, Set<String> known) {
    String nearest = SpellingSuggester.didYouMean(id, known).map(" "::concat).orElse("");
    return Reason.input(id, "This form has no question called “" + id + "”." + nearest);
  }

  /** The answer key that holds the reason for overriding a rule. */
  public static final String WHY = "why";

  /** Its answers were checked when it was sent, against the policy of that day. */
  static void validateFurther(
      FurtherReferralEvent event, CaseContext context, ValidationResult result) {
    if (!context.isBusinessUnit()) {
      result.addViolation(JoiningRules.ONLY_THE_UNIT_ADDS);
    }
    if (context.assessment().review(event.review()).isEmpty()) {
      result.addViolation(Reason.input("case", "This case has no review to add the referral to."));
    }
  }
}
