package org.candour.config.form;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.edit.YamlEdit;

/** Creates a review type by copying an existing one. */
public final class ReviewCopy {
  private ReviewCopy() {}

  /**
   * Returns the edit that adds a copy under a new name. The copy refers to the original's rules
   * instead of defining them again.
   */
  public static YamlEdit.Add of(EditablePolicy policy, String review, String name) {
    Map<String, Object> copy =
        new LinkedHashMap<>(withRuleReferences(policy.keys("reviews." + review)));
    copy.put("name", name);
    return new YamlEdit.Add(
        "reviews", Optional.of(PolicyIdGenerator.of(name, policy.keys("reviews").keySet())), copy);
  }

  private static Map<String, Object> withRuleReferences(Map<?, ?> part) {
    Map<String, Object> copy = new LinkedHashMap<>();
    boolean definesRule = part.containsKey("rule") && part.containsKey("says");
    part.forEach(
        (key, value) -> {
          boolean ofRule =
              definesRule
                  && !key.equals("rule")
                  && PolicySectionRemoval.RULE_DEFINITION_KEYS.contains((String) key);
          if (!ofRule) {
            copy.put((String) key, withRuleReferences(value));
          }
        });
    return copy;
  }

  private static Object withRuleReferences(Object value) {
    if (value instanceof Map<?, ?> map) {
      return withRuleReferences(map);
    }
    return value instanceof List<?> items
        ? items.stream().map(ReviewCopy::withRuleReferences).toList()
        : value;
  }
}
