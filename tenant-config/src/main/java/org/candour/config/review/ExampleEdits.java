package org.candour.config.review;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.config.example.SetupRepair;
import org.candour.config.form.EditablePolicy;

/** Rewrites the text of a policy's examples. */
final class ExampleEdits {
  static final String EXAMPLES = "examples";
  private static final Set<String> MEETING_KEYS =
      Set.of(
          "present",
          "against",
          "abstains",
          "silent",
          "interests",
          "chair",
          "business",
          "votes",
          "casting vote");

  /** Matches the part of an example that can be dropped while the rest still tests something. */
  private static final Pattern INCIDENTAL =
      Pattern.compile(
          "(.*\\.given\\[\\d+]\\.(?:do|decide|endorse|plan|extend|reach)$)|(.*\\.(?:rules|without|absent|involve)(?:\\[\\d+])?$)|(.*\\.(?:facts|answers|taking|then\\.[^.]+)\\.[^.\\[]+$)");

  private ExampleEdits() {}

  /** Replaces values, one parent at a time, so that paths into other examples stay valid. */
  static String update(String yaml, Map<String, UnaryOperator<Object>> changes) {
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    Object before = layout.value(EXAMPLES).orElse(Map.of());
    return YamlEdits.below(
        EXAMPLES, yaml, YamlEdits.between(EXAMPLES, before, updated(EXAMPLES, before, changes)));
  }

  /** Changes children before their parents, whose changes may renumber a list. */
  private static Object updated(
      String path, Object value, Map<String, UnaryOperator<Object>> changes) {
    Object inner = value;
    if (value instanceof List<?> items) {
      inner =
          IntStream.range(0, items.size())
              .mapToObj(i -> updated(path + "[" + i + "]", items.get(i), changes))
              .flatMap(
                  item -> item instanceof Splice splice ? splice.items().stream() : Stream.of(item))
              .toList();
    } else if (value instanceof Map<?, ?>) {
      Map<String, Object> keys = PolicyTree.keys(value);
      keys.replaceAll((key, child) -> updated(path + "." + key, child, changes));
      keys.replaceAll((key, child) -> child instanceof Splice splice ? splice.items() : child);
      Map<String, Object> old = PolicyTree.keys(value);
      keys.entrySet()
          .removeIf(
              entry -> isEmpty(entry.getValue()) && !isEmpty(old.getOrDefault(entry.getKey(), "")));
      inner = keys;
    }
    return changes.getOrDefault(path, UnaryOperator.identity()).apply(inner);
  }

  private static boolean isEmpty(Object value) {
    return value.equals(List.of()) || value.equals(Map.of());
  }

  /** Stands for any number of items in the place of one. */
  private record Splice(List<Object> items) {}

  static UnaryOperator<Object> removal() {
    return value -> new Splice(List.of());
  }

  /** Drops passing mentions of things that the policy no longer has. */
  static String withoutDangling(String yaml, List<FrameworkError> errors) {
    Map<String, UnaryOperator<Object>> changes = new HashMap<>();
    for (FrameworkError error : errors) {
      String path = error.location().path();
      Matcher part = INCIDENTAL.matcher(path);
      if (error.kind() == FrameworkError.Kind.DANGLING && part.matches()) {
        changes.put(part.group(1) == null ? path : EditablePolicy.parentPath(path), removal());
      }
    }
    return changes.isEmpty() ? yaml : update(yaml, changes);
  }

  static String adjusted(String yaml, List<SetupRepair.Adjustment> adjustments) {
    Map<String, UnaryOperator<Object>> changes = new HashMap<>();
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    for (SetupRepair.Adjustment adjustment : adjustments) {
      String path = adjustment.path();
      Optional<Object> reach =
          adjustment
              .reach()
              .map(step -> reach(step, PolicyTree.keys(layout.value(path).orElse(""))));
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
            example -> {
              Map<String, Object> keys = PolicyTree.keys(example);
              keys.put(
                  "given",
                  Stream.concat(
                          PolicyTree.items(keys.getOrDefault("given", List.of())).stream(),
                          reach.stream())
                      .toList());
              return keys;
            });
      }
    }
    return changes.isEmpty() ? yaml : update(yaml, changes);
  }

  private static Object reach(String step, Map<String, Object> action) {
    Map<String, Object> keys = new LinkedHashMap<>(Map.of("reach", step));
    Optional.ofNullable(action.get("review")).ifPresent(review -> keys.put("review", review));
    return keys;
  }

  private static Object adjusted(Object action, SetupRepair.Adjustment adjustment) {
    Map<String, Object> keys = PolicyTree.keys(action);
    adjustment.at().ifPresent(at -> keys.put("at", at));
    if (adjustment.anyOwner()) {
      keys.remove("by");
    }
    if (adjustment.newMeeting()) {
      keys.keySet().removeAll(MEETING_KEYS);
    }
    Object present = keys.getOrDefault("present", List.of());
    if (present instanceof Map<?, ?>) {
      Map<String, Object> people = PolicyTree.keys(present);
      adjustment.attendees().forEach(who -> people.putIfAbsent(who, "in the room"));
      keys.put("present", people);
    } else if (!adjustment.attendees().isEmpty()) {
      keys.put(
          "present",
          Stream.concat(PolicyTree.items(present).stream(), adjustment.attendees().stream())
              .distinct()
              .toList());
    }
    return keys;
  }

  /** Returns a change that replaces one id wherever it is a key or a value. */
  static UnaryOperator<Object> replacing(String old, String now) {
    return value -> {
      if (value instanceof List<?> items) {
        return items.stream().map(replacing(old, now)).toList();
      }
      if (!(value instanceof Map<?, ?>)) {
        return value.equals(old) ? now : value;
      }
      Map<String, Object> keys = new LinkedHashMap<>();
      PolicyTree.keys(value)
          .forEach(
              (key, child) ->
                  keys.put(key.equals(old) ? now : key, replacing(old, now).apply(child)));
      return keys;
    };
  }

  /** Returns the path of the expectations that a result was checked against. */
  static String expectations(YamlLayout layout, ExampleResult result) {
    String own = result.location().path() + ".then";
    return layout.has(own) ? own : own.replaceFirst("\\.rows\\[\\d+]", "");
  }
}
