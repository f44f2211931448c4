package org.candour.config.review;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.form.EditablePolicy;

/**
 * Merges one agency into another in a policy and its examples. The successor records the former
 * name under {@code took over}, from which the engine carries people and open work across.
 */
public record OrganisationMerge(String former, String successor) {
  static final String TOOK_OVER = "took over";
  private static final String AGENCIES = "agencies";

  /** The policy keys whose values can name an agency. */
  private static final Set<String> POLICY_KEYS =
      Set.of(
          "agency",
          "who",
          "tells",
          "vice",
          "rotates",
          "each of",
          "of",
          "answered by",
          "by",
          "day set by",
          "opened by");

  /** The example keys whose values are free text or answers, which can only look like an agency. */
  private static final Set<String> EXAMPLE_TEXT =
      Set.of("name", "facts", "answers", "answer", "option", "says", "seats");

  /** Returns the mergers that a draft makes. */
  static List<OrganisationMerge> between(EditablePolicy base, EditablePolicy draft) {
    return draft.keys(AGENCIES).keySet().stream()
        .flatMap(
            id ->
                draft.keys(AGENCIES + "." + id + "." + TOOK_OVER).keySet().stream()
                    .map(former -> new OrganisationMerge(former, id)))
        .filter(
            merge ->
                base.keys(AGENCIES).containsKey(merge.former())
                    && !draft.keys(AGENCIES).containsKey(merge.former()))
        .toList();
  }

  /** Returns the text of a version with these mergers applied. */
  static String applyAll(EditablePolicy base, List<OrganisationMerge> mergers) {
    EditablePolicy merged = base;
    for (OrganisationMerge merge : mergers) {
      merged = EditablePolicy.of(merge.applyTo(merged)).orElseThrow();
    }
    return merged.yaml();
  }

  /** Returns why the merger is not possible, by field: {@code organisation} or {@code into}. */
  public Map<String, String> validate(EditablePolicy policy) {
    Map<String, String> errors = new LinkedHashMap<>();
    if (!policy.keys(AGENCIES).containsKey(former)) {
      errors.put("organisation", "Select the organisation that is closing");
    }
    if (!policy.keys(AGENCIES).containsKey(successor)) {
      errors.put("into", "Select the organisation that takes over");
    } else if (successor.equals(former)) {
      errors.put("into", "Select a different organisation to take over");
    }
    return errors;
  }

  /** Returns both texts after a valid merger. */
  public PolicyText applyTo(EditablePolicy policy, String examples) {
    return new PolicyText(
        applyTo(policy),
        YamlLayout.of(examples)
            .flatMap(layout -> layout.value("examples"))
            .map(
                all ->
                    YamlEdits.below(
                        "examples", examples, YamlEdits.between("examples", all, inExamples(all))))
            .orElse(examples));
  }

  private String applyTo(EditablePolicy policy) {
    Map<String, Object> agencies = policy.keys(AGENCIES);
    Map<String, Object> old = PolicyTree.keys(agencies.remove(former));
    Map<String, Object> next = PolicyTree.keys(agencies.get(successor));
    String oldName = old.getOrDefault("name", former).toString();
    next.putIfAbsent("name", successor);
    List<?> tags =
        Stream.of(next, old)
            .flatMap(agency -> PolicyTree.items(agency.getOrDefault("is", List.of())).stream())
            .distinct()
            .toList();
    if (tags.size() > PolicyTree.items(next.getOrDefault("is", List.of())).size()) {
      next.put("is", tags);
    }
    Map<String, Object> tookOver = PolicyTree.keys(next.get(TOOK_OVER));
    tookOver.putAll(PolicyTree.keys(old.get(TOOK_OVER)));
    tookOver.put(former, oldName);
    next.put(TOOK_OVER, tookOver);
    agencies.put(successor, next);
    Map<String, Object> root = policy.keys("");
    Map<String, Object> merged =
        PolicyTree.keys(
            inPolicy("", root, oldName, next.get("name") + " (formerly " + oldName + ")"));
    merged.put(AGENCIES, agencies);
    merged.computeIfPresent("examples", (key, all) -> inExamples(all));
    return YamlEdits.applyAll(policy.layout(), YamlEdits.between("", root, merged));
  }

  /** Repoints references, and renames the seats that were named after the former agency. */
  private Object inPolicy(String key, Object value, String oldName, String newName) {
    if (value instanceof List<?> items) {
      return withoutRepeatedSuccessor(
          items.stream().map(item -> inPolicy(key, item, oldName, newName)).toList());
    }
    if (value instanceof Map<?, ?>) {
      Map<String, Object> keys = PolicyTree.keys(value);
      if (former.equals(keys.get("agency"))) {
        keys.replace("name", oldName, newName);
      }
      keys.replaceAll((name, child) -> inPolicy(name, child, oldName, newName));
      return keys;
    }
    return POLICY_KEYS.contains(key) && value.equals(former) ? successor : value;
  }

  private Object inExamples(Object value) {
    if (value instanceof List<?> items) {
      return withoutRepeatedSuccessor(items.stream().map(this::inExamples).toList());
    }
    if (value instanceof Map<?, ?>) {
      Map<String, Object> keys = new LinkedHashMap<>();
      PolicyTree.keys(value)
          .forEach(
              (key, child) ->
                  keys.put(
                      key.equals(former) ? successor : key,
                      EXAMPLE_TEXT.contains(key) ? child : inExamples(child)));
      return keys;
    }
    // An expected chronology entry is an agency followed by a date.
    return value
        .toString()
        .replaceFirst(
            "^" + Pattern.quote(former) + "(?=$| \\d)", Matcher.quoteReplacement(successor));
  }

  private List<Object> withoutRepeatedSuccessor(List<Object> items) {
    return IntStream.range(0, items.size())
        .filter(i -> !items.get(i).equals(successor) || items.indexOf(successor) == i)
        .mapToObj(items::get)
        .toList();
  }
}
