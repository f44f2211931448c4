package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.tree.PolicyNode;

/** Writes a review's criteria into the decision on whether to hold it. */
public record LocalCriteria(PolicyNode review) {
  public static final String MANDATORY = "mandatory";

  private static final String WHEN = "when";
  private static final String NONE_OF = "none of";
  private static final String RULE = "rule";

  /** Has a decision ask a criterion's conditions, so that the referrer's answers need not stand. */
  public static void ask(PolicyNode decision, PolicyNode criterion) {
    factsOf(criterion).forEach(fact -> ask(decision, criterion, fact));
  }

  private static void ask(PolicyNode decision, PolicyNode criterion, String fact) {
    decision.open("asks").putIfAbsent(fact, question(criterion));
  }

  private static PolicyNode question(PolicyNode criterion) {
    return PolicyNode.empty().set(RULE, criterion.text(RULE));
  }

  private static List<String> factsOf(PolicyNode section) {
    return section.descendants().flatMap(part -> part.findText("fact").stream()).toList();
  }

  /**
   * Follows a change to a criterion. The referral and the decisions ask its new conditions, and the
   * outcomes that it flagged are flagged by what it now says.
   *
   * @param old the criterion before the change; missing if it is new
   */
  void follow(PolicyNode old, PolicyNode criterion, List<PolicyNode> decisions) {
    List<String> known = factsOf(old);
    List<String> added = factsOf(criterion).stream().filter(fact -> !known.contains(fact)).toList();
    if (!added.isEmpty()) {
      PolicyNode referral = review.open("referral");
      referral.set(
          "facts",
          Stream.concat(referral.texts("facts").stream(), added.stream()).distinct().toList());
    }
    for (PolicyNode decision : decisions) {
      added.forEach(fact -> ask(decision, criterion, fact));
      if (old.get("strength").is(MANDATORY) && conditions(criterion).hasKeys()) {
        decision
            .get("options")
            .children()
            .forEach(option -> replace(option.get(WHEN), old, criterion));
      }
    }
    List<String> used = factsOf(review);
    for (PolicyNode decision : decisions) {
      PolicyNode asks = decision.get("asks");
      known.stream()
          .filter(fact -> !used.contains(fact) && asks.get(fact).equals(question(old)))
          .forEach(asks::remove);
    }
  }

  private static void replace(PolicyNode when, PolicyNode old, PolicyNode criterion) {
    List<PolicyNode> copies = new ArrayList<>(when.items(NONE_OF));
    int index = copies.indexOf(conditions(old));
    if (index >= 0 && !conditions(old).equals(conditions(criterion))) {
      copies.set(index, conditions(criterion));
      when.set(NONE_OF, copies);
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
    return criterion.only(List.of("all of", "any of", NONE_OF)).copy();
  }
}
