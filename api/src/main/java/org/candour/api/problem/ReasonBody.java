package org.candour.api.problem;

import java.util.List;
import java.util.Optional;
import org.candour.rule.Reason;

/** A reason for an error or refusal, with its remedy, rule and field where they apply. */
public record ReasonBody(
    String says,
    Reason.Kind kind,
    Optional<String> remedy,
    Optional<RuleBody> rule,
    Optional<String> field) {

  public static ReasonBody of(Reason reason) {
    return new ReasonBody(
        reason.says(),
        reason.kind(),
        reason.remedy(),
        reason.rule().map(RuleBody::of),
        reason.field());
  }

  public static List<ReasonBody> all(List<Reason> reasons) {
    return reasons.stream().map(ReasonBody::of).toList();
  }
}
