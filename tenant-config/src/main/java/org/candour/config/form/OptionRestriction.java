package org.candour.config.form;

import org.candour.config.tree.PolicyNode;

/**
 * Keeps a duty to hold a review when an option is added to a decision. Where "no review" can be
 * chosen only in some cases, a new option that falls short of a statutory review starts with the
 * same restriction.
 */
public final class OptionRestriction {
  /** The category of an option that holds the review that the law requires. */
  public static final String STATUTORY_REVIEW = "statutory-review";

  /** The category of an option that holds no review. */
  public static final String NO_REVIEW = "no-further-action";

  private OptionRestriction() {}

  /** Adds the restriction to a new option that ends the review or has a lesser category. */
  public static void inherit(PolicyNode existing, PolicyNode option) {
    boolean lesser = option.get("closes").is("yes") || option.has("counts as");
    if (!lesser || option.has("reopens") || countsAs(option, STATUTORY_REVIEW)) {
      return;
    }
    for (PolicyNode other : existing.children()) {
      if (countsAs(other, NO_REVIEW) && other.has("when") && !option.has("when")) {
        option.put("when", other.get("when"));
        if (other.has("rule")) {
          option.putIfAbsent("rule", other.get("rule"));
        }
      }
    }
  }

  /** Removes the restriction from an option that now holds the statutory review. */
  public static void lift(PolicyNode existing, PolicyNode option) {
    for (PolicyNode other : existing.children()) {
      if (countsAs(option, STATUTORY_REVIEW)
          && countsAs(other, NO_REVIEW)
          && option.has("when")
          && option.get("when").equals(other.get("when"))) {
        option.remove("when", "rule");
      }
    }
  }

  private static boolean countsAs(PolicyNode option, String category) {
    return option.texts("counts as").contains(category);
  }
}
