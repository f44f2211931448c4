package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import org.candour.config.tree.PolicyNode;

/** Writes a review's criteria into the decision on whether to hold it. */
public record LocalCriteria(PolicyNode review) {
  public static final String MANDATORY = "mandatory";

  private static final String WHEN = "when";
  private static final String NONE_OF = "none of";
  private static final String RULE = "rule";

  /** Has a decision ask a criterion's conditions, so that the referrer's answers need not stand. */
  public static void ask(PolicyNode decision, PolicyNode criterion) {
    for (PolicyNode condition : conditions(criterion).descendants().toList()) {
      if (condition.has("fact")) {
        decision
            .open("asks")
            .putIfAbsent(
                condition.text("fact"), PolicyNode.empty().set(RULE, criterion.text(RULE)));
      }
    }
  }

  /** Flags an outcome whenever a criterion is met. A condition that the policy gave it stays. */
  public void ruleOut(PolicyNode option, PolicyNode criterion) {
    if (isRuledOut(option) || !(option.has(WHEN) || option.has(RULE))) {
      List<Object> criteria = new ArrayList<>();
      option.get(WHEN).items(NONE_OF).forEach(other -> criteria.add(other.value()));
      criteria.add(conditions(criterion).value());
      option.set(WHEN, PolicyNode.empty().set(NONE_OF, criteria));
      option.putIfAbsent(RULE, criterion.text(RULE));
    }
  }

  /** Stops the criteria from flagging an outcome that has become a review or a deferral. */
  public void allow(PolicyNode option) {
    if (isRuledOut(option)) {
      option.remove(WHEN, RULE);
    }
  }

  /** Whether the outcome's only condition is one that {@link #ruleOut} wrote. */
  private boolean isRuledOut(PolicyNode option) {
    List<PolicyNode> mandatory =
        review.get("tests").children().stream()
            .filter(test -> test.get("strength").is(MANDATORY) && test.get("level").is("warn"))
            .toList();
    List<Object> known = mandatory.stream().map(test -> conditions(test).value()).toList();
    return option.get(WHEN).keys().equals(List.of(NONE_OF))
        && mandatory.stream().anyMatch(test -> test.text(RULE).equals(option.text(RULE)))
        && option.get(WHEN).items(NONE_OF).stream()
            .map(PolicyNode::value)
            .allMatch(known::contains);
  }

  private static PolicyNode conditions(PolicyNode criterion) {
    return criterion.only(List.of("all of", "any of")).copy();
  }
}
