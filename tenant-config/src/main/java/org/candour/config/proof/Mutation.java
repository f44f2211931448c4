package org.candour.config.proof;

import java.util.Optional;
import java.util.function.Supplier;
import org.candour.config.tree.Node;

/**
 * A framework mutated in one place.
 *
 * @param path the document path of the change
 * @param what a description of the change
 * @param rule the rule that governs that path, if any
 * @param bent builds the mutated document lazily, because there are thousands of mutations
 */
record Mutation(String path, String what, Optional<String> rule, Supplier<Node.Keys> bent) {
  Node.Keys root() {
    return bent.get();
  }

  String words() {
    return path + ": " + what;
  }
}
