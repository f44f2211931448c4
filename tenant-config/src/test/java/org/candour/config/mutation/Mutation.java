package org.candour.config.mutation;

import java.util.Optional;
import java.util.function.Supplier;
import org.candour.config.yaml.YamlNode;

/**
 * A framework mutated in one place.
 *
 * @param path the document path of the change
 * @param description a description of the change
 * @param rule the rule that governs that path, if any
 * @param mutated builds the mutated document lazily, because there are thousands of mutations
 */
record Mutation(
    String path, String description, Optional<String> rule, Supplier<YamlNode.Keys> mutated) {
  YamlNode.Keys root() {
    return mutated.get();
  }

  String describe() {
    return path + ": " + description;
  }
}
