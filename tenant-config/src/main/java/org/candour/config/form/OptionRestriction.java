package org.candour.config.form;

import java.util.Collection;
import java.util.List;
import java.util.Map;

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
  public static void inherit(Collection<Object> existing, Map<String, Object> option) {
    boolean lesser = "yes".equals(option.get("closes")) || option.containsKey("counts as");
    if (!lesser || option.containsKey("reopens") || countsAs(option, STATUTORY_REVIEW)) {
      return;
    }
    for (Object other : existing) {
      if (other instanceof Map<?, ?> keys
          && countsAs(keys, NO_REVIEW)
          && keys.get("when") != null) {
        if (option.putIfAbsent("when", keys.get("when")) == null && keys.get("rule") != null) {
          option.putIfAbsent("rule", keys.get("rule"));
        }
      }
    }
  }

  private static boolean countsAs(Map<?, ?> option, String category) {
    Object categories = option.get("counts as");
    return categories instanceof List<?> all ? all.contains(category) : category.equals(categories);
  }
}
