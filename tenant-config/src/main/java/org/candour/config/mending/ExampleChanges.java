package org.candour.config.mending;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.config.edit.Layout;

/** Describes the differences between the examples of two versions, by title. */
public final class ExampleChanges {
  private ExampleChanges() {}

  /** Lists the examples added, changed and removed. An unparseable text counts as having none. */
  public static List<String> between(String was, String is) {
    Map<String, Object> before = examples(was);
    Map<String, Object> now = examples(is);
    List<String> changes = new ArrayList<>();
    now.forEach(
        (id, its) -> {
          if (!before.containsKey(id)) {
            changes.add(title(its) + " is new.");
          } else if (!before.get(id).equals(its)) {
            changes.add(title(its) + " is not what it was.");
          }
        });
    before.forEach(
        (id, its) -> {
          if (!now.containsKey(id)) {
            changes.add(title(its) + " was taken out.");
          }
        });
    return List.copyOf(changes);
  }

  private static Map<String, Object> examples(String yaml) {
    Map<String, Object> all = new LinkedHashMap<>();
    Layout.of(yaml)
        .flatMap(layout -> layout.value("examples"))
        .filter(Map.class::isInstance)
        .ifPresent(its -> ((Map<?, ?>) its).forEach((id, one) -> all.put((String) id, one)));
    return all;
  }

  private static String title(Object example) {
    return example instanceof Map<?, ?> its && its.get("name") instanceof String name
        ? "“" + name + "”"
        : "An example without a title";
  }
}
