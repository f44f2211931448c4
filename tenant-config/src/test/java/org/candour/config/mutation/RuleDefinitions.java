package org.candour.config.mutation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.config.schema.KeyGroup;
import org.candour.config.yaml.YamlNode;

/** Keeps the rules of a framework defined while it is mutated. */
final class RuleDefinitions {
  private RuleDefinitions() {}

  /**
   * Copies every rule definition to the top-level {@code rules}, so that references still resolve
   * if the defining section was removed. The mutated document's definitions take precedence, so
   * that a mutated level is preserved.
   */
  static YamlNode.Keys hoist(YamlNode.Keys mutated, YamlNode.Keys original) {
    Map<String, YamlNode> rules = new LinkedHashMap<>();
    for (YamlNode.Keys each : List.of(mutated, original)) {
      YamlTreeTransforms.forEachMapping(
          each,
          List.of(),
          (keys, above) ->
              YamlTreeTransforms.text(keys, "rule")
                  .filter(id -> keys.at("says").isPresent())
                  .ifPresent(id -> rules.putIfAbsent(id, ruleDefinition(keys))));
    }
    return YamlTreeTransforms.with(
        mutated,
        "rules",
        new YamlNode.Items(YamlTreeTransforms.noLocation(), new ArrayList<>(rules.values())));
  }

  private static YamlNode.Keys ruleDefinition(YamlNode.Keys keys) {
    Map<String, YamlNode.Entry> definition = new LinkedHashMap<>(keys.entries());
    definition.keySet().retainAll(KeyGroup.RULE_DEFINITION.keys());
    return new YamlNode.Keys(YamlTreeTransforms.noLocation(), definition);
  }
}
