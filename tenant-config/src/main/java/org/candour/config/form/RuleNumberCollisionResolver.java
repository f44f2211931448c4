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
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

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
      Optional<PolicyPath> at = own.get().ruleDefinitionPath(rule);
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
      EditablePolicy own, PolicyPath at, EditablePolicy policy, String rule) {
    return policy
        .ruleDefinitionPath(rule)
        .filter(where -> !isSame(own, at, policy, where))
        .isPresent();
  }

  /**
   * Inside a list, also compares the wording, because two users may each have added an item at the
   * same index.
   */
  private static boolean isSame(
      EditablePolicy own, PolicyPath at, EditablePolicy policy, PolicyPath where) {
    return at.equals(where)
        && (!at.text().contains("[") || ruleText(own, at).equals(ruleText(policy, at)));
  }

  private static PolicyNode ruleText(EditablePolicy policy, PolicyPath at) {
    return policy.at(at.child("says"));
  }

  /** Returns the number that the same section already has in the newest text, if any. */
  private static Optional<String> existingNumber(EditablePolicy own, PolicyPath at, String newest) {
    return EditablePolicy.of(newest)
        .filter(policy -> ruleText(policy, at).exists() && isSame(own, at, policy, at))
        .flatMap(policy -> policy.ruleAt(at));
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
                        policy.paths().stream()
                            .filter(
                                path ->
                                    KeyGroup.RULE_REFERENCES.contains(
                                        path.withoutLastIndex().key()))
                            .flatMap(path -> put(policy, path).stream())
                            .toList()))
            .orElse(yaml);
  }

  private Optional<YamlEdit> put(EditablePolicy policy, PolicyPath path) {
    return Optional.of(policy.at(path).text())
        .filter(given::containsKey)
        .map(rule -> new YamlEdit.Put(path.text(), given.getOrDefault(rule, rule)));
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
