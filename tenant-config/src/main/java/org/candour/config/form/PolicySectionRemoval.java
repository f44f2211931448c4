package org.candour.config.form;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.UploadContext;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.error.FrameworkError;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * The effect of removing a section. Rules that it defines and that other sections use move to
 * {@code rules} in the same change.
 *
 * @param kept the text of the rules preserved in this way
 * @param named the new validation errors, which show where the section is still referenced
 * @param notes the comments on its lines, which are removed with it
 * @param dependants the other sections that exist only for it, and are removed too
 */
public record PolicySectionRemoval(
    String text,
    List<String> kept,
    List<FrameworkError> named,
    List<String> notes,
    List<PolicyPath> dependants) {

  public PolicySectionRemoval {

    kept = List.copyOf(kept);
    named = List.copyOf(named);
    notes = List.copyOf(notes);
    dependants = List.copyOf(dependants);
  }

  /** Computes the removal of the section at a path. */
  public static PolicySectionRemoval of(EditablePolicy policy, String at) {
    Optional<ReviewDependants> review =
        ReviewDependants.reviewAt(PolicyPath.of(at)).map(id -> new ReviewDependants(policy, id));
    List<PolicyPath> dependants =
        review.stream().flatMap(found -> found.sections().stream()).map(PolicyNode::path).toList();
    List<PolicyPath> removedPaths = new ArrayList<>(List.of(PolicyPath.of(at)));
    if (review.isPresent()) {
      removedPaths.addAll(dependants);
      removedPaths.addAll(review.get().mentions());
      removedPaths.addAll(
          examplesOf(policy.yaml(), at, dependants).map(ExampleRemoval::paths).orElse(List.of()));
      // Last first, so that list indexes stay valid.
      removedPaths.sort(Comparator.<PolicyPath>comparingInt(policy.paths()::indexOf).reversed());
    }
    List<PolicyNode> orphans =
        removedPaths.stream()
            .flatMap(path -> policy.at(path).descendants())
            .filter(section -> section.has("says") && section.get("rule").isText())
            .filter(section -> isUsedOutside(policy, section.text("rule"), removedPaths))
            .map(section -> section.only(KeyGroup.RULE_DEFINITION.keys()))
            .toList();
    List<YamlEdit> edits = new ArrayList<>();
    removedPaths.forEach(path -> edits.add(new YamlEdit.Remove(path.text())));
    if (!orphans.isEmpty()) {
      edits.addAll(0, addToRules(policy, orphans));
    }
    String without =
        RemovedReferences.apply(
            policy, CriterionEdits.apply(policy, YamlEdits.apply(policy.yaml(), edits)));
    List<FrameworkError> before =
        ParsedDraft.of(policy.yaml(), UploadContext.unknown()).frameworkErrors();
    return new PolicySectionRemoval(
        without,
        orphans.stream().map(ruleKeys -> String.valueOf(ruleKeys.get("says"))).toList(),
        ParsedDraft.of(without, UploadContext.unknown()).frameworkErrors().stream()
            .filter(error -> before.stream().noneMatch(old -> same(old, error)))
            .filter(error -> before.isEmpty() || concerns(error, policy, removedPaths))
            .toList(),
        removedPaths.stream().flatMap(path -> notes(policy, path.text()).stream()).toList(),
        dependants);
  }

  /** Returns the removal of the examples that go with the section at a path, if any do. */
  public Optional<ExampleRemoval> examplesOf(String examples, String at) {
    return examplesOf(examples, at, dependants);
  }

  private static Optional<ExampleRemoval> examplesOf(
      String yaml, String at, List<PolicyPath> dependants) {
    return ExampleRemoval.ofSections(
        yaml,
        ReviewDependants.reviewAt(PolicyPath.of(at)).isEmpty()
            ? List.of()
            : Stream.concat(Stream.of(PolicyPath.of(at)), dependants.stream()).toList());
  }

  /** Returns the edits that keep a section's rule for the other sections that use it. */
  public static List<YamlEdit> keepRuleOf(EditablePolicy policy, PolicyPath at) {
    PolicyNode rule = policy.at(at).only(KeyGroup.RULE_DEFINITION.keys());
    boolean shared = rule.has("says") && policy.pathsWithRule(rule.text("rule")).size() > 1;
    return shared ? addToRules(policy, List.of(rule)) : List.of();
  }

  static List<YamlEdit> addToRules(EditablePolicy policy, List<PolicyNode> rules) {
    PolicyNode existing = policy.at("rules");
    if (!existing.exists()) {
      return List.of(new YamlEdit.Add("", Optional.of("rules"), rules));
    }
    if (existing.isMapping()) {
      List<Object> all = new ArrayList<>(existing.items());
      all.addAll(rules);
      return List.of(new YamlEdit.Put("rules", all));
    }
    return rules.stream()
        .<YamlEdit>map(rule -> new YamlEdit.Add("rules", Optional.empty(), rule))
        .toList();
  }

  /** The suggestions for a missing id change with every removal, so they are not compared. */
  private static boolean same(FrameworkError error, FrameworkError other) {
    return error.kind() == other.kind()
        && place(error).equals(place(other))
        && error.arguments().stream()
            .limit(2)
            .toList()
            .equals(other.arguments().stream().limit(2).toList());
  }

  private static PolicyPath place(FrameworkError error) {
    return PolicyPath.of(error.location().path()).withoutIndexes();
  }

  /**
   * Errors hide later checks, so removing a faulty section can reveal faults that it did not cause.
   */
  private static boolean concerns(
      FrameworkError error, EditablePolicy policy, List<PolicyPath> removed) {
    return error.kind() == FrameworkError.Kind.DANGLING
        && removed.stream()
            .flatMap(path -> policy.at(path).descendants())
            .anyMatch(node -> node.key().equals(error.arguments().get(1)));
  }

  private static boolean isUsedOutside(
      EditablePolicy policy, String rule, List<PolicyPath> removed) {
    return policy.pathsWithRule(rule).stream()
        .anyMatch(path -> removed.stream().noneMatch(path::isWithin));
  }

  private static List<String> notes(EditablePolicy policy, String at) {
    return policy
        .layout()
        .text(at)
        .map(
            lines ->
                lines
                    .lines()
                    .filter(line -> line.matches(".*(^|\\s)#.*"))
                    .map(line -> line.replaceFirst(".*?(^|\\s)#\\s*", ""))
                    .toList())
        .orElse(List.of());
  }
}
