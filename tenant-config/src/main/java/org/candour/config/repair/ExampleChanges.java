package org.candour.config.repair;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.config.edit.YamlLayout;

/** Describes the differences between the examples of two versions, by title. */
public final class ExampleChanges {
  private ExampleChanges() {}

  /** Lists the examples added, changed and removed. An unparseable text counts as having none. */
  public static List<String> between(String oldText, String newText) {
    Map<String, Object> before = examples(oldText);
    Map<String, Object> now = examples(newText);
    List<String> changes = new ArrayList<>();
    now.forEach(
        (id, example) -> {
          if (!before.containsKey(id)) {
            changes.add(title(example) + " is new.");
          } else if (!before.get(id).equals(example)) {
            changes.add(title(example) + " has changed.");
          }
        });
    before.forEach(
        (id, example) -> {
          if (!now.containsKey(id)) {
            changes.add(title(example) + " was removed.");
          }
        });
    return List.copyOf(changes);
  }

  private static Map<String, Object> examples(String yaml) {
    Map<String, Object> all = new LinkedHashMap<>();
    YamlLayout.of(yaml)
        .flatMap(layout -> layout.value("examples"))
        .filter(Map.class::isInstance)
        .ifPresent(
            examples ->
                ((Map<?, ?>) examples).forEach((id, example) -> all.put((String) id, example)));
    return all;
  }

  private static String title(Object example) {
    return example instanceof Map<?, ?> keys && keys.get("name") instanceof String name
        ? "“" + name + "”"
        : "An untitled example";
  }
}
