package org.candour.config.review;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlLayout;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.jspecify.annotations.Nullable;

/** Reads the maps, lists and texts of a parsed policy, and the paths that address them. */
final class PolicyTree {
  /** The keys with which a step sets its time limits. */
  static final Set<String> LIMIT_KEYS =
      Set.of(
          "limits",
          "within",
          "by",
          "of",
          "between",
          "not before",
          "at least",
          "before",
          "every",
          "until",
          "target",
          "extension",
          "closed office days count",
          "earliest of",
          "not on",
          "not between",
          "not within",
          "only on",
          "each year",
          "set by case",
          "day set by",
          "from the last time");

  private static final Pattern STEP =
      Pattern.compile("(?:reviews\\.([^.]+)\\.steps|case duties)\\.([^.\\[]+)");

  private PolicyTree() {}

  /** Returns a value's entries; empty if it is not a map. */
  static Map<String, Object> keys(@Nullable Object value) {
    Map<String, Object> keys = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, child) -> keys.put((String) key, child));
    }
    return keys;
  }

  /** Returns a value's items. A sole item can be written without a list. */
  static List<?> items(Object value) {
    return value instanceof List<?> items ? items : List.of(value);
  }

  static boolean within(String path, String at) {
    return path.equals(at) || path.startsWith(at + ".") || path.startsWith(at + "[");
  }

  static String child(String path, String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  static String pathOf(ReviewType review, String step) {
    return (review.isOfCase() ? "case duties." : "reviews." + review.id() + ".steps.") + step;
  }

  static boolean isStep(String path) {
    return STEP.matcher(path).matches();
  }

  /** Returns the pathway that contains a path, which must lie in one of its steps. */
  static Optional<ReviewType> pathwayAt(Framework framework, String path) {
    Matcher found = STEP.matcher(path);
    return found.lookingAt()
        ? framework.pathway(Objects.requireNonNullElse(found.group(1), ReviewType.OF_CASE))
        : Optional.empty();
  }

  /** Returns the step that contains a path. */
  static Optional<Step> stepAt(Framework framework, String path) {
    Matcher found = STEP.matcher(path);
    return found.lookingAt()
        ? pathwayAt(framework, path).flatMap(review -> review.step(found.group(2)))
        : Optional.empty();
  }

  /** Sets a key of a section, whether or not it exists yet. */
  static String set(String text, String section, String key, Object value) {
    String path = child(section, key);
    return (YamlLayout.of(text).orElseThrow().has(path)
            ? new YamlEdit.Put(path, value)
            : new YamlEdit.Add(section, Optional.of(key), value))
        .applyTo(text);
  }
}
