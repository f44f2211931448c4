package org.candour.api.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.RuleBody;
import org.candour.api.view.FindingBody;
import org.candour.casework.request.Caller;
import org.candour.criteria.Criterion;
import org.candour.criteria.Facts;
import org.candour.form.Field;
import org.candour.framework.Framework;
import org.candour.pathway.ReviewType;

/**
 * The referral forms defined by the policy in force.
 *
 * @param framework the policy version
 * @param agencies the agencies on whose behalf the caller may refer
 */
public record ReferralFormsBody(
    int framework, List<AskBody.OptionBody> agencies, List<FormBody> forms) implements JsonBody {

  /**
   * The referral form for one review type.
   *
   * @param onlyWhen the condition a case must meet; absent if there is none
   * @param until the last day on which a referral may be received
   * @param facts the questions answered under {@code facts}
   * @param answers the questions answered under {@code answers}
   */
  public record FormBody(
      String type,
      String name,
      RuleBody rule,
      Optional<TurnsOnBody> onlyWhen,
      Optional<LocalDate> until,
      List<AskedBody> facts,
      List<AskedBody> answers) {}

  /**
   * A question on the form.
   *
   * @param needed whether an answer is required when the question applies
   * @param onlyWhen the condition under which it applies; absent if it always does
   */
  public record AskedBody(AskBody ask, boolean needed, Optional<TurnsOnBody> onlyWhen) {}

  /**
   * A condition on the facts of a case.
   *
   * @param facts the IDs of the facts it reads
   * @param test the condition, evaluated with no facts known
   */
  public record TurnsOnBody(List<String> facts, FindingBody test) {
    static TurnsOnBody of(Criterion on) {
      return new TurnsOnBody(
          on.reads().distinct().sorted().toList(), FindingBody.of(on.judge(Facts.none())));
    }
  }

  static ReferralFormsBody of(Caller caller) {
    Framework framework = caller.framework();
    return new ReferralFormsBody(
        framework.version(),
        framework.agencies().values().stream()
            .filter(its -> caller.runs() || caller.agencies().contains(its.id()))
            .map(its -> new AskBody.OptionBody(its.id(), its.name()))
            .toList(),
        framework.reviews().values().stream().map(type -> form(type, framework)).toList());
  }

  private static FormBody form(ReviewType type, Framework framework) {
    return new FormBody(
        type.id(),
        type.name(),
        RuleBody.of(type.rule()),
        type.onlyWhen().map(TurnsOnBody::of),
        type.until(),
        framework.facts().values().stream()
            .filter(fact -> type.referral().facts().contains(fact.id()))
            .map(fact -> fact(fact, type))
            .toList(),
        type.referral().asks().stream()
            .map(
                ask ->
                    new AskedBody(
                        AskBody.of(ask),
                        ask.rule().isPresent(),
                        ask.onlyWhen().map(TurnsOnBody::of)))
            .toList());
  }

  /** A fact is required if it determines whether this review type is available. */
  private static AskedBody fact(Field fact, ReviewType type) {
    boolean decides =
        type.onlyWhen().stream().flatMap(Criterion::reads).anyMatch(fact.id()::equals);
    return new AskedBody(AskBody.of(fact), decides, Optional.empty());
  }
}
