package org.candour.web.common;

/** Builds anchors for rules on the policy page. */
public final class RuleLink {
  private RuleLink() {}

  /** Returns the HTML ID of the rule's element. */
  public static String anchor(String rule) {
    return "rule-" + rule.replaceAll("[^A-Za-z0-9_.-]", "-");
  }

  /** Returns a fragment link to the rule, for use on the policy page itself. */
  public static String to(String rule) {
    return "#" + anchor(rule);
  }
}
