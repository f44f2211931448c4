package org.candour.config.form;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;

/**
 * Renumbers new rules whose numbers another user has concurrently taken. A form assigns the next
 * number free in the text that it was opened on, so two users can get the same one. Cases refer to
 * rules by number across all versions.
 *
 * @param given the new numbers, by old number
 */
public record RuleNumberCollisionResolver(Map<String, String> given) {
  /** Starts with the literal, so that the search skips ahead instead of trying every position. */
  private static final Pattern RULE =
      Pattern.compile("rule(?<![\\w-]rule)[\"']?\\s*:\\s*[\"']?([^\\s,\"'{}\\[\\]]+)");

  private static final Set<String> RULE_REFERENCE_KEYS = Set.of("rule", "also carries");

  /**
   * Computes the renumbering that the user's text needs.
   *
   * @param base the text it was derived from, whose rules are not new
   * @param newest the text it is being merged into
   * @param published the texts of existing versions, any of which may have taken a number
   */
  public static RuleNumberCollisionResolver of(
      String base, String newest, String mine, List<String> published) {
    Set<String> fresh = rules(mine);
    Set<String> old = rules(base);
    fresh.removeAll(old);
    Map<String, String> given = new LinkedHashMap<>();
    Optional<EditablePolicy> own = fresh.isEmpty() ? Optional.empty() : EditablePolicy.of(mine);
    if (own.isEmpty()) {
      return new RuleNumberCollisionResolver(given);
    }
    Set<String> taken = rules(mine);
    Stream.concat(Stream.of(newest), published.stream())
        .forEach(policyText -> taken.addAll(rules(policyText)));
    for (String rule : fresh) {
      Optional<String> at = own.get().ruleDefinitionPath(rule);
      boolean isTaken =
          at.isPresent()
              && Stream.concat(Stream.of(newest), published.stream())
                  .filter(text -> !text.equals(mine) && rules(text).contains(rule))
                  .flatMap(text -> EditablePolicy.of(text).stream())
                  .anyMatch(policy -> isAnother(own.get(), at.get(), policy, rule));
      if (isTaken) {
        String number =
            existingNumber(own.get(), at.get(), newest)
                .filter(existingNumber -> !old.contains(existingNumber))
                .orElseGet(() -> PolicyIdGenerator.rule(rule, taken));
        taken.add(number);
        given.put(rule, number);
      }
    }
    return new RuleNumberCollisionResolver(given);
  }

  private static Set<String> rules(String yaml) {
    Set<String> rules = new TreeSet<>();
    for (Matcher matcher = RULE.matcher(yaml); matcher.find(); ) {
      rules.add(matcher.group(1));
    }
    return rules;
  }

  /**
   * Returns whether the other text uses the number for a different rule. A rule in the same section
   * is the same rule, even if reworded.
   */
  private static boolean isAnother(
      EditablePolicy editablePolicy, String at, EditablePolicy policy, String rule) {
    return policy
        .ruleDefinitionPath(rule)
        .filter(where -> !isSame(editablePolicy, at, policy, where))
        .isPresent();
  }

  /**
   * Inside a list, also compares the wording, because two users may each have added an item at the
   * same index.
   */
  private static boolean isSame(
      EditablePolicy editablePolicy, String at, EditablePolicy policy, String where) {
    return at.equals(where)
        && (!at.contains("[") || ruleText(editablePolicy, at).equals(ruleText(policy, at)));
  }

  private static Optional<Object> ruleText(EditablePolicy policy, String at) {
    return policy.layout().value(EditablePolicy.childPath(at, "says"));
  }

  /** Returns the number that the same section already has in the newest text, if any. */
  private static Optional<String> existingNumber(
      EditablePolicy editablePolicy, String at, String newest) {
    return EditablePolicy.of(newest)
        .filter(
            policy -> ruleText(policy, at).isPresent() && isSame(editablePolicy, at, policy, at))
        .flatMap(policy -> policy.layout().value(EditablePolicy.childPath(at, "rule")))
        .map(String::valueOf);
  }

  /** Applies the renumbering to every rule reference in the policy. */
  public String applyToPolicy(String yaml) {
    return given.isEmpty()
        ? yaml
        : EditablePolicy.of(yaml)
            .map(
                policy ->
                    YamlEdits.apply(
                        yaml,
                        policy.layout().paths().stream()
                            .filter(path -> RULE_REFERENCE_KEYS.contains(keyOf(path)))
                            .flatMap(path -> put(policy, path).stream())
                            .toList()))
            .orElse(yaml);
  }

  private static String keyOf(String path) {
    return EditablePolicy.lastSegment(path.replaceFirst("\\[\\d+]$", ""));
  }

  private Optional<YamlEdit> put(EditablePolicy policy, String path) {
    return policy
        .layout()
        .value(path)
        .map(String::valueOf)
        .filter(given::containsKey)
        .map(rule -> new YamlEdit.Put(path, given.getOrDefault(rule, rule)));
  }

  /**
   * Applies the renumbering to the examples by text search, because they name rules in many places,
   * including keys.
   */
  public String applyToExamples(String yaml) {
    String rules =
        given.keySet().stream()
            .filter(
                rule ->
                    rule.matches(
                        ".*[A-Za-z].*")) // Skip purely numeric ids, which could match any number.
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    return rules.isEmpty()
        ? yaml
        : Pattern.compile("(?<![\\w-])(?:" + rules + ")(?![\\w-])")
            .matcher(yaml)
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(given.getOrDefault(found.group(), found.group())));
  }
}
