package org.candour.config.repair;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.config.edit.YamlLayout;
import org.candour.config.tree.PolicyNode;

/** The titles of the examples that differ between two versions. */
public record ExampleChanges(List<String> added, List<String> updated, List<String> removed) {
  /** Compares two texts. An unparseable text counts as having no examples. */
  public static ExampleChanges between(String oldText, String newText) {
    PolicyNode before = examples(oldText);
    PolicyNode now = examples(newText);
    return new ExampleChanges(
        titles(now, example -> !before.has(example.key())),
        titles(
            now,
            example -> before.has(example.key()) && !before.get(example.key()).equals(example)),
        titles(before, example -> !now.has(example.key())));
  }

  /** Returns one sentence for each example. */
  public List<String> sentences() {
    return Stream.of(
            added.stream().map(title -> title + " is new."),
            updated.stream().map(title -> title + " has changed."),
            removed.stream().map(title -> title + " was removed."))
        .flatMap(sentences -> sentences)
        .toList();
  }

  private static List<String> titles(PolicyNode examples, Predicate<PolicyNode> test) {
    return examples.children().stream().filter(test).map(ExampleChanges::title).toList();
  }

  private static PolicyNode examples(String yaml) {
    return YamlLayout.of(yaml).map(layout -> layout.node("examples")).orElse(PolicyNode.MISSING);
  }

  private static String title(PolicyNode example) {
    return example.findText("name").map(name -> "“" + name + "”").orElse("An untitled example");
  }
}
