package org.candour.config.repair;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * A group of examples that cannot run, because they refer to the same missing item or have a
 * validation error in the same place.
 *
 * @param kind the kind of missing item, such as "body" or "rule"; empty for another validation
 *     error
 * @param id the id of the missing item
 * @param places the paths that refer to it
 */
public record BrokenExampleGroup(
    String kind, String id, List<FrameworkError> frameworkErrors, List<String> places) {
  private static final String EXAMPLES = "examples";
  private static final String RULE = "rule";
  private static final String BODY = "body";
  private static final Pattern RULES_LIST = Pattern.compile("(examples[.].*[.]rules)(\\[\\d+])?");

  /** The policy collection that can supply a replacement, by kind. */
  private static final Map<String, String> COLLECTIONS =
      Map.of(BODY, "bodies", "post", "posts", "agency", "agencies", "review", "reviews");

  public BrokenExampleGroup {
    frameworkErrors = List.copyOf(frameworkErrors);
    places = List.copyOf(places);
  }

  /**
   * Groups errors by missing item, largest group first. The rules and members of a removed body are
   * grouped with it.
   *
   * @param before the version that the examples were written for
   */
  public static List<BrokenExampleGroup> groups(
      List<FrameworkError> errors,
      String yaml,
      Optional<EditablePolicy> before,
      EditablePolicy policy) {
    Map<List<String>, Set<String>> places = new LinkedHashMap<>();
    Set<String> bodies = new LinkedHashSet<>();
    before.ifPresent(base -> bodies.addAll(base.root().get("bodies").keys()));
    bodies.removeAll(policy.root().get("bodies").keys());
    if (!bodies.isEmpty()) {
      YamlLayout.of(yaml).ifPresent(layout -> places.putAll(ofBodies(layout, bodies)));
    }
    Map<String, List<String>> ofReviews = ofRemovedReviews(errors, yaml);
    places.values().forEach(paths -> paths.removeIf(at -> ofReviews.containsKey(example(at))));
    places.values().removeIf(Set::isEmpty);
    Map<String, List<String>> gone = new LinkedHashMap<>();
    places.forEach((key, paths) -> paths.forEach(at -> gone.putIfAbsent(example(at), key)));
    errors.stream()
        .filter(error -> error.kind() == Kind.DANGLING && !kind(error).equals(RULE))
        .forEach(error -> gone.putIfAbsent(example(at(error)), List.of(kind(error), id(error))));
    Map<List<String>, List<FrameworkError>> groups = new LinkedHashMap<>();
    places.keySet().forEach(key -> groups.put(key, new ArrayList<>()));
    for (FrameworkError error : errors) {
      List<String> key = ofReviews.getOrDefault(example(at(error)), groupKey(error, gone));
      groups.computeIfAbsent(key, groupKey -> new ArrayList<>()).add(error);
      if (!kind(error).equals(RULE) || key.get(0).equals(RULE)) {
        places.computeIfAbsent(key, groupKey -> new LinkedHashSet<>()).add(at(error));
      }
    }
    return groups.entrySet().stream()
        .map(
            e ->
                new BrokenExampleGroup(
                    e.getKey().get(0),
                    e.getKey().get(1),
                    e.getValue(),
                    List.copyOf(places.getOrDefault(e.getKey(), Set.of()))))
        .sorted((group, other) -> other.places().size() - group.places().size())
        .toList();
  }

  /** Whatever else is missing from an example of a removed type of review is put down to that. */
  private static Map<String, List<String>> ofRemovedReviews(
      List<FrameworkError> errors, String yaml) {
    Map<String, List<String>> keys = new HashMap<>();
    errors.stream()
        .filter(error -> error.kind() == Kind.DANGLING && kind(error).equals("review"))
        .map(BrokenExampleGroup::id)
        .distinct()
        .forEach(
            review ->
                ExampleRemoval.ofSections(yaml, List.of(PolicyPath.of("reviews").child(review)))
                    .stream()
                    .flatMap(removal -> removal.paths().stream())
                    .forEach(
                        example -> keys.putIfAbsent(example.text(), List.of("review", review))));
    return keys;
  }

  /**
   * Finds references to removed bodies by search, because the parser does not validate the names of
   * their members.
   */
  private static Map<List<String>, Set<String>> ofBodies(YamlLayout examples, Set<String> gone) {
    Map<List<String>, Set<String>> places = new LinkedHashMap<>();
    for (String body : gone) {
      for (String at : examples.paths()) {
        if (at.endsWith("." + body)
            || (Stream.of(".present", ".by", ".chair", ".against").anyMatch(at::contains)
                && (at.contains("." + body + "/")
                    || examples.node(at).text().startsWith(body + "/")))) {
          places.computeIfAbsent(List.of(BODY, body), key -> new LinkedHashSet<>()).add(at);
        }
      }
    }
    return places;
  }

  /**
   * Returns the kind and id of what is missing. A rule is put down to whatever else its example
   * lost.
   */
  private static List<String> groupKey(
      FrameworkError error, Map<String, List<String>> lostByExample) {
    if (error.kind() != Kind.DANGLING) {
      return List.of("", at(error));
    }
    return kind(error).equals(RULE)
        ? lostByExample.getOrDefault(example(at(error)), List.of(RULE, ""))
        : List.of(kind(error), id(error));
  }

  private static String at(FrameworkError error) {
    return error.location().path();
  }

  private static String kind(FrameworkError error) {
    return error.arguments().isEmpty() ? "" : error.arguments().get(0);
  }

  private static String id(FrameworkError error) {
    return error.arguments().get(1);
  }

  /** Returns the path of the example that contains a path; empty if there is none. */
  static String example(String at) {
    String id = ExampleRemoval.id(at);
    return id.isEmpty() ? "" : EXAMPLES + "." + id;
  }

  /** Returns the paths of the affected examples. */
  public Set<String> examples() {
    Set<String> all = new LinkedHashSet<>();
    places.forEach(at -> all.add(example(at)));
    all.remove("");
    return all;
  }

  /** Returns the possible replacements in the policy; empty if this kind cannot be replaced. */
  public List<PolicyFormOption> replacements(EditablePolicy policy) {
    return Optional.ofNullable(COLLECTIONS.get(kind))
        .map(list -> policy.lexicon().options(list))
        .orElse(List.of());
  }

  /** Returns the policy collection for this kind; empty if there is none. */
  public String list() {
    return COLLECTIONS.getOrDefault(kind, "");
  }

  /** Returns the examples with the missing item replaced. */
  public String withReplacement(String yaml, ReferenceReplacement other) {
    String text = withoutRules(yaml);
    YamlLayout layout = YamlLayout.of(text).orElseThrow();
    List<YamlEdit> edits = new ArrayList<>();
    for (PolicyNode example : layout.node(EXAMPLES).children()) {
      edits.addAll(YamlEdits.between(example, other.applyTo(example)));
    }
    return YamlEdits.below(EXAMPLES, text, edits);
  }

  /** Returns the examples with the removed rules dropped from their {@code rules} lists. */
  public String withoutRules(String yaml) {
    Map<String, Set<String>> gone = new LinkedHashMap<>();
    for (FrameworkError error : frameworkErrors) {
      Matcher rules = RULES_LIST.matcher(at(error));
      if (rules.matches()) {
        gone.computeIfAbsent(rules.group(1), at -> new HashSet<>()).add(id(error));
      }
    }
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    List<YamlEdit> edits = new ArrayList<>();
    gone.forEach(
        (at, rules) -> {
          PolicyNode before = layout.node(at);
          List<PolicyNode> left =
              before.isList()
                  ? before.items().stream().filter(rule -> !rules.contains(rule.text())).toList()
                  : List.of();
          edits.addAll(
              left.isEmpty()
                  ? List.of(new YamlEdit.Remove(at))
                  : YamlEdits.between(at, before, left));
        });
    return YamlEdits.below(EXAMPLES, yaml, edits);
  }
}
