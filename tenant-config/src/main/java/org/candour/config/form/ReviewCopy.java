package org.candour.config.form;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdit;

/** Creates a review type by copying an existing one. */
public final class ReviewCopy {
  private static final String PREFIX = "reference prefix";
  private static final int PREFIX_LENGTH = 5;

  private ReviewCopy() {}

  /**
   * Returns the edit that adds a copy under a new name. The copy refers to the original's rules
   * instead of defining them again. A copy of a matter gets its own register and references.
   */
  public static YamlEdit.Add of(EditablePolicy policy, String review, String name) {
    Map<String, Object> copy =
        new LinkedHashMap<>(withRuleReferences(policy.keys("reviews." + review)));
    copy.put("name", name);
    if (copy.containsKey(PREFIX)) {
      copy.put(PREFIX, unusedPrefix(policy, name));
      copy.remove("register");
      copy.remove("holds meeting actions");
    }
    return new YamlEdit.Add(
        "reviews", Optional.of(PolicyIdGenerator.of(name, policy.keys("reviews").keySet())), copy);
  }

  /** Takes the first letters of the name, and changes the ending if they are in use. */
  private static String unusedPrefix(EditablePolicy policy, String name) {
    Set<String> used = new HashSet<>();
    Stream.concat(
            Stream.of(
                policy.keys("words").get("case reference"),
                policy.layout().value("partnership").orElse(null)),
            policy.keys("reviews").keySet().stream()
                .map(id -> policy.keys("reviews." + id).get(PREFIX)))
        .filter(Objects::nonNull)
        .forEach(prefix -> used.add(prefix.toString().toUpperCase(Locale.ROOT)));
    String letters = name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z]", "");
    String stem =
        letters.length() < 2
            ? "REF"
            : letters.substring(0, Math.min(letters.length(), PREFIX_LENGTH));
    return Stream.concat(
            Stream.of(stem),
            IntStream.rangeClosed('B', 'Z').mapToObj(letter -> stem + (char) letter))
        .filter(prefix -> !used.contains(prefix))
        .findFirst()
        .orElse(stem);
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
