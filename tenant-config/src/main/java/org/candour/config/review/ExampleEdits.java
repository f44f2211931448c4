package org.candour.config.review;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.config.example.SetupRepair;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** Rewrites the text of a policy's examples. */
final class ExampleEdits {
  static final String EXAMPLES = "examples";

  /** Matches the part of an example that can be dropped while the rest still tests something. */
  private static final Pattern INCIDENTAL =
      Pattern.compile(
          "(.*\\.given\\[\\d+]\\.(?:do|decide|endorse|plan|extend|reach)$)|(.*\\.(?:rules|without|absent|involve)(?:\\[\\d+])?$)|(.*\\.(?:facts|answers|taking|then\\.[^.]+)\\.[^.\\[]+$)");

  private ExampleEdits() {}

  /** Replaces values, one parent at a time, so that paths into other examples stay valid. */
  static String update(String yaml, Map<String, Function<PolicyNode, Object>> changes) {
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    PolicyNode before = layout.node(EXAMPLES).orEmpty();
    return YamlEdits.below(
        EXAMPLES, yaml, YamlEdits.between(before, PolicyNode.of(updated(before, changes))));
  }

  /** Changes children before their parents, whose changes may renumber a list. */
  private static Object updated(
      PolicyNode node, Map<String, Function<PolicyNode, Object>> changes) {
    PolicyNode result = node;
    if (node.isList()) {
      List<Object> items = new ArrayList<>();
      for (PolicyNode item : node.items()) {
        Object changed = updated(item, changes);
        items.addAll(changed instanceof Splice splice ? splice.items() : List.of(changed));
      }
      result = PolicyNode.of(items);
    } else if (node.isMapping()) {
      result = PolicyNode.empty();
      for (PolicyNode child : node.children()) {
        Object changed = updated(child, changes);
        PolicyNode value =
            PolicyNode.of(changed instanceof Splice splice ? splice.items() : changed);
        if (!isEmpty(value) || isEmpty(child)) {
          result.put(child.key(), value);
        }
      }
    }
    return changes.getOrDefault(node.path().text(), unchanged -> unchanged).apply(result);
  }

  private static boolean isEmpty(PolicyNode node) {
    return node.isMapping() ? !node.hasKeys() : node.items().isEmpty();
  }

  /** Stands for any number of items in the place of one. */
  private record Splice(List<Object> items) {}

  static Function<PolicyNode, Object> removal() {
    return value -> new Splice(List.of());
  }

  /** Drops passing mentions of things that the policy no longer has. */
  static String withoutDangling(String yaml, List<FrameworkError> errors) {
    Map<String, Function<PolicyNode, Object>> changes = new HashMap<>();
    for (FrameworkError error : errors) {
      String path = error.location().path();
      Matcher part = INCIDENTAL.matcher(path);
      if (error.kind() == FrameworkError.Kind.DANGLING && part.matches()) {
        changes.put(part.group(1) == null ? path : PolicyPath.of(path).parent().text(), removal());
      }
    }
    return changes.isEmpty() ? yaml : update(yaml, changes);
  }

  static String adjusted(String yaml, List<SetupRepair.Adjustment> adjustments) {
    Map<String, Function<PolicyNode, Object>> changes = new HashMap<>();
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    for (SetupRepair.Adjustment adjustment : adjustments) {
      String path = adjustment.path();
      Optional<PolicyNode> reach = adjustment.reach().map(step -> reach(step, layout.node(path)));
      boolean last = path.endsWith(".when");
      changes.put(
          path,
          action ->
              last || reach.isEmpty()
                  ? adjusted(action, adjustment)
                  : new Splice(List.of(reach.get(), adjusted(action, adjustment))));
      if (last && reach.isPresent()) {
        changes.put(
            path.replaceFirst("(\\.rows\\[\\d+])?\\.when$", ""),
            example ->
                example
                    .orEmpty()
                    .put(
                        "given",
                        Stream.concat(example.items("given").stream(), reach.stream()).toList()));
      }
    }
    return changes.isEmpty() ? yaml : update(yaml, changes);
  }

  private static PolicyNode reach(String step, PolicyNode action) {
    return PolicyNode.empty().put("reach", step).putAll(action.only(List.of("review")));
  }

  private static PolicyNode adjusted(PolicyNode original, SetupRepair.Adjustment adjustment) {
    PolicyNode action = original.orEmpty().copy();
    adjustment.at().ifPresent(at -> action.put("at", at));
    if (adjustment.anyOwner()) {
      action.remove("by");
    }
    if (adjustment.newMeeting()) {
      action.remove(KeyGroup.EXAMPLE_MEETING.keys());
    }
    PolicyNode present = action.get("present");
    if (present.isMapping()) {
      adjustment.attendees().forEach(person -> present.putIfAbsent(person, "in the room"));
    } else if (!adjustment.attendees().isEmpty()) {
      action.put(
          "present",
          Stream.concat(
                  present.items().stream(), adjustment.attendees().stream().map(PolicyNode::of))
              .distinct()
              .toList());
    }
    return action;
  }

  /** Returns a change that replaces one id wherever it is a key or a value. */
  static Function<PolicyNode, Object> replacing(String old, String now) {
    UnaryOperator<String> rename = id -> id.equals(old) ? now : id;
    return node ->
        node.isText() ? rename.apply(node.text()) : node.map(rename, replacing(old, now));
  }

  /** Returns the path of the expectations that a result was checked against. */
  static String expectations(YamlLayout layout, ExampleResult result) {
    String own = result.location().path() + ".then";
    return layout.has(own) ? own : own.replaceFirst("\\.rows\\[\\d+]", "");
  }
}
