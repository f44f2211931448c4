package org.candour.config.proof;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.tree.Node;

/**
 * Removes one rule from a framework, together with the step, limit, question, test or seat that
 * carries it. Required keys become "not set", and everything else keeps its meaning.
 */
final class Removal {
  private static final Set<String> STATING =
      Set.of("rule", "says", "cites", "level", "assumed", "set aside by");
  private static final Set<String> MUST_BE_SAID = Set.of("quorum", "chair", "decides by");

  private final Node.Keys original;
  private final String rule;

  private Removal(Node.Keys original, String rule) {
    this.original = original;
    this.rule = rule;
  }

  static Node.Keys of(Node.Keys root, String rule) {
    return new Removal(root, rule).removed();
  }

  private Node.Keys removed() {
    Node.Keys bent = (Node.Keys) Trees.change(original, this::change).orElse(original);
    return hoisted(bent, original, Optional.of(rule));
  }

  private Optional<Node> change(Node node) {
    if (node instanceof Node.Keys keys && carries(keys)) {
      return instead(keys, keys.place().path());
    }
    return node instanceof Node.Text text
            && text.text().equals(rule)
            && !text.place().path().startsWith("examples.")
        ? Optional.empty()
        : Optional.of(node);
  }

  private boolean carries(Node.Keys keys) {
    return Trees.text(keys, "rule").filter(rule::equals).isPresent()
        || Trees.texts(keys, "also carries").contains(rule);
  }

  private static Optional<Node> instead(Node.Keys keys, String path) {
    String last = last(path);
    if (MUST_BE_SAID.contains(last) && !path.matches("bodies\\.[^.]+\\.business\\..*")) {
      return Optional.of(Trees.said(keys, "not set"));
    }
    if (last.equals("extension")) {
      return Optional.of(Trees.said(keys, "none"));
    }
    if (path.matches("bodies\\.[^.]+")) {
      return Optional.of(unruled(Trees.without(keys, "seats")));
    }
    if (last.equals("referral")) {
      return Optional.of(unruled(Trees.without(keys, "by", "asks", "facts", "reason")));
    }
    return path.matches(".*\\.options\\.[^.]+") && keys.at("when").isPresent()
        ? Optional.of(
            Trees.without(
                keys,
                "when",
                "rule",
                "says",
                "cites",
                "level",
                "assumed",
                "set aside by",
                "also carries"))
        : Optional.empty();
  }

  /** Keeps a section that others refer to, but attaches it to an informational placeholder rule. */
  private static Node.Keys unruled(Node.Keys keys) {
    Node.Keys bare = Trees.without(keys, STATING.toArray(String[]::new));
    bare = Trees.without(bare, "also carries");
    return Trees.with(bare, "rule", Trees.said(keys, NOTHING));
  }

  /** The id of the placeholder rule. */
  static final String NOTHING = "NOTHING";

  /**
   * Copies every rule definition to the top-level {@code rules}, so that references still resolve
   * if the defining section was removed. The mutated document's definitions take precedence, so
   * that a mutated level is preserved.
   */
  static Node.Keys hoisted(Node.Keys bent, Node.Keys original, Optional<String> without) {
    Map<String, Node> rules = new LinkedHashMap<>();
    for (Node.Keys each : List.of(bent, original)) {
      Trees.each(
          each,
          List.of(),
          (keys, above) ->
              Trees.text(keys, "rule")
                  .filter(id -> keys.at("says").isPresent() && !without.equals(Optional.of(id)))
                  .ifPresent(id -> rules.putIfAbsent(id, stating(keys))));
    }
    rules.put(NOTHING, nothing(original));
    return Trees.with(
        bent, "rules", new Node.Items(Trees.nowhere(), new ArrayList<>(rules.values())));
  }

  private static Node.Keys stating(Node.Keys keys) {
    Map<String, Node.Entry> mine = new LinkedHashMap<>(keys.entries());
    mine.keySet().retainAll(STATING);
    return new Node.Keys(Trees.nowhere(), mine);
  }

  private static Node nothing(Node.Keys original) {
    String document =
        original.at("documents").orElse(original) instanceof Node.Keys documents
            ? documents.entries().keySet().stream().findFirst().orElse("")
            : "";
    Node.Keys keys = new Node.Keys(Trees.nowhere(), Map.of());
    keys = Trees.with(keys, "rule", Trees.said(keys, NOTHING));
    keys = Trees.with(keys, "says", Trees.said(keys, "Nothing."));
    keys = Trees.with(keys, "cites", Trees.said(keys, document));
    return Trees.with(keys, "level", Trees.said(keys, "inform"));
  }

  private static String last(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }
}
