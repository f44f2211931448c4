package org.candour.api.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.RuleResponse;
import org.candour.application.cases.referral.OpenReferralForm;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;

/**
 * The referral forms defined by the policy in force.
 *
 * @param framework the policy version
 * @param agencies the agencies on whose behalf the caller may refer
 */
public record ReferralFormsResponse(int framework, List<Option> agencies, List<FormResponse> forms)
    implements JsonResponse {

  /**
   * The referral form for one review type.
   *
   * @param onlyWhen the condition a case must meet; absent if there is none
   * @param until the last day on which a referral may be received
   * @param facts the questions answered under {@code facts}
   * @param answers the questions answered under {@code answers}
   */
  public record FormResponse(
      String type,
      String name,
      RuleResponse rule,
      Optional<ConditionResponse> onlyWhen,
      Optional<LocalDate> until,
      List<AskedResponse> facts,
      List<AskedResponse> answers) {}

  /**
   * A question on the form.
   *
   * @param needed whether an answer is required when the question applies
   * @param onlyWhen the condition under which it applies; absent if it always does
   */
  public record AskedResponse(
      QuestionResponse ask, boolean needed, Optional<ConditionResponse> onlyWhen) {}

  /**
   * A condition on the facts of a case.
   *
   * @param facts the IDs of the facts it reads
   * @param test the condition, evaluated with no facts known
   */
  public record ConditionResponse(List<String> facts, Finding test) {
    static ConditionResponse of(Criterion on) {
      return new ConditionResponse(
          on.factIds().distinct().sorted().toList(), on.evaluate(Facts.none()));
    }
  }

  static ReferralFormsResponse of(Caller caller) {
    Framework framework = caller.framework();
    return new ReferralFormsResponse(
        framework.version(),
        framework.agencies().values().stream()
            .filter(agency -> caller.canActFor(agency.id()))
            .map(agency -> new Option(agency.id(), agency.name()))
            .toList(),
        framework.caseTypes().stream().map(type -> form(type, framework)).toList());
  }

  /** Describes the public form, which lists only the policy's own agencies. */
  public static ReferralFormsResponse of(OpenReferralForm open) {
    Framework framework = open.framework();
    return new ReferralFormsResponse(
        framework.version(),
        framework.policyAgencies().stream()
            .map(agency -> new Option(agency.id(), agency.name()))
            .toList(),
        open.types().stream().map(type -> form(type, framework)).toList());
  }

  private static FormResponse form(ReviewType type, Framework framework) {
    return new FormResponse(
        type.id(),
        type.name(),
        RuleResponse.of(type.rule()),
        type.onlyWhen().map(ConditionResponse::of),
        type.until(),
        framework.facts().values().stream()
            .filter(fact -> type.referral().facts().contains(fact.id()))
            .map(fact -> fact(fact, type))
            .toList(),
        type.referral().askedQuestions().stream()
            .map(
                question ->
                    new AskedResponse(
                        QuestionResponse.of(question),
                        question.rule().isPresent(),
                        question.onlyWhen().map(ConditionResponse::of)))
            .toList());
  }

  /** A fact is required if it determines whether this review type is available. */
  private static AskedResponse fact(Field fact, ReviewType type) {
    boolean decides =
        type.onlyWhen().stream().flatMap(Criterion::factIds).anyMatch(fact.id()::equals);
    return new AskedResponse(QuestionResponse.of(fact), decides, Optional.empty());
  }
}
