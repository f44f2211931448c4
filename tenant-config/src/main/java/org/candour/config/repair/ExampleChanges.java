package org.candour.config.repair;

import java.util.ArrayList;
import java.util.List;
import org.candour.config.edit.YamlLayout;
import org.candour.config.tree.PolicyNode;

/** Describes the differences between the examples of two versions, by title. */
public final class ExampleChanges {
  private ExampleChanges() {}

  /** Lists the examples added, changed and removed. An unparseable text counts as having none. */
  public static List<String> between(String oldText, String newText) {
    PolicyNode before = examples(oldText);
    PolicyNode now = examples(newText);
    List<String> changes = new ArrayList<>();
    for (String id : now.keysWith(before)) {
      if (!before.has(id)) {
        changes.add(title(now.get(id)) + " is new.");
      } else if (!now.has(id)) {
        changes.add(title(before.get(id)) + " was removed.");
      } else if (!before.get(id).equals(now.get(id))) {
        changes.add(title(now.get(id)) + " has changed.");
      }
    }
    return List.copyOf(changes);
  }

  private static PolicyNode examples(String yaml) {
    return YamlLayout.of(yaml).map(layout -> layout.node("examples")).orElse(PolicyNode.MISSING);
  }

  private static String title(PolicyNode example) {
    return example.findText("name").map(name -> "“" + name + "”").orElse("An untitled example");
  }
}
