package org.candour.config.form;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.edit.Edit;

/** Creates a review type by copying an existing one. */
public final class ReviewCopy {
  private ReviewCopy() {}

  /**
   * Returns the edit that adds a copy under a new name. The copy refers to the original's rules
   * instead of defining them again.
   */
  public static Edit.Add of(Manuscript text, String review, String name) {
    Map<String, Object> copy = new LinkedHashMap<>(named(text.keys("reviews." + review)));
    copy.put("name", name);
    return new Edit.Add(
        "reviews", Optional.of(NewIds.of(name, text.keys("reviews").keySet())), copy);
  }

  private static Map<String, Object> named(Map<?, ?> part) {
    Map<String, Object> copy = new LinkedHashMap<>();
    boolean states = part.containsKey("rule") && part.containsKey("says");
    part.forEach(
        (key, value) -> {
          boolean ofRule = states && !key.equals("rule") && TakenOut.STATES.contains((String) key);
          if (!ofRule) {
            copy.put((String) key, named(value));
          }
        });
    return copy;
  }

  private static Object named(Object value) {
    if (value instanceof Map<?, ?> map) {
      return named(map);
    }
    return value instanceof List<?> items ? items.stream().map(ReviewCopy::named).toList() : value;
  }
}
