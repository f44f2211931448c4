package org.candour.config.mutation;

import java.util.List;
import java.util.Optional;
import org.candour.config.FrameworkReader;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlTree;
import org.candour.domain.framework.Framework;

/**
 * Parses a mutated document, without semantic checks. References to a removed item are removed with
 * it, so that the rest of the framework keeps its meaning.
 */
final class MutantParser {
  private static final int MAX_REPAIRS = 200;
  private static final List<String> LIMIT_KEYS =
      List.of(
          "within",
          "by",
          "between",
          "not before",
          "at least",
          "before",
          "not within",
          "not between",
          "each year",
          "including the day",
          "by time",
          "every",
          "until",
          "from the last time",
          "of",
          "earliest of",
          "target",
          "extension");

  private MutantParser() {}

  /** Returns the framework; empty if too much depends on what was removed. */
  static Optional<Framework> read(YamlNode.Keys mutated) {
    YamlNode.Keys root = mutated;
    for (int i = 0; i < MAX_REPAIRS; i++) {
      FrameworkReader.UnvalidatedFramework unvalidated =
          new FrameworkReader().readUnvalidated(new YamlTree(root));
      if (unvalidated.frameworkErrors().isEmpty()) {
        return Optional.of(unvalidated.framework());
      }
      FrameworkError first = unvalidated.frameworkErrors().get(0);
      if (first.kind() != Kind.NO_PARTS && first.kind() != Kind.DANGLING) {
        return Optional.empty();
      }
      root = repair(root, first);
    }
    return Optional.empty();
  }

  private static YamlNode.Keys repair(YamlNode.Keys root, FrameworkError error) {
    String path = error.location().path();
    boolean empty = error.kind() == Kind.NO_PARTS && !path.endsWith(".of");
    return (YamlNode.Keys)
        YamlTreeTransforms.transform(
                root, node -> empty ? removeIfAt(node, path) : without(node, path))
            .orElse(root);
  }

  private static Optional<YamlNode> removeIfAt(YamlNode node, String path) {
    return node.location().path().equals(path) ? Optional.empty() : Optional.of(node);
  }

  /** Removes the smallest node that an unresolved reference makes meaningless. */
  private static Optional<YamlNode> without(YamlNode node, String path) {
    String nodePath = node.location().path();
    String above = path.replaceAll("(\\.[^.\\[]+|\\[\\d+\\])$", "");
    if (path.endsWith(".if they disagree") && nodePath.equals(path)) {
      return Optional.of(YamlTreeTransforms.textAt(node, "not set"));
    }
    if (path.matches(".*\\.when\\b.*\\.step")) {
      return removeIfAt(node, above);
    }
    if (path.endsWith(".on")
        || path.matches("ladders\\..*\\.reviews|papers\\..*\\.review|.*\\.lists\\.review")) {
      return removeIfAt(node, above);
    }
    boolean ofALimit = path.endsWith(".of") || path.endsWith(".before");
    if (ofALimit && node instanceof YamlNode.Keys keys && nodePath.equals(above)) {
      boolean step = keys.at("who").isPresent();
      return step
          ? Optional.of(YamlTreeTransforms.without(keys, LIMIT_KEYS.toArray(String[]::new)))
          : Optional.empty();
    }
    return removeIfAt(node, path);
  }
}
