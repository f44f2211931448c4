package org.candour.config.mutation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.schema.KeyGroup;
import org.candour.config.yaml.YamlNode;

/**
 * Removes one rule from a framework, together with the step, limit, question, test or seat that
 * carries it. Required keys become "not set", and everything else keeps its meaning.
 */
final class RuleRemover {

  private final YamlNode.Keys original;
  private final String rule;

  private RuleRemover(YamlNode.Keys original, String rule) {
    this.original = original;
    this.rule = rule;
  }

  static YamlNode.Keys of(YamlNode.Keys root, String rule) {
    return new RuleRemover(root, rule).removed();
  }

  private YamlNode.Keys removed() {
    YamlNode.Keys mutated =
        (YamlNode.Keys) YamlTreeTransforms.transform(original, this::change).orElse(original);
    return hoistRules(mutated, original, Optional.of(rule));
  }

  private Optional<YamlNode> change(YamlNode node) {
    if (node instanceof YamlNode.Keys keys && carries(keys)) {
      return replacementFor(keys, keys.location().path());
    }
    return node instanceof YamlNode.Text text
            && text.text().equals(rule)
            && !text.location().path().startsWith("examples.")
        ? Optional.empty()
        : Optional.of(node);
  }

  private boolean carries(YamlNode.Keys keys) {
    return YamlTreeTransforms.text(keys, "rule").filter(rule::equals).isPresent()
        || YamlTreeTransforms.texts(keys, "also carries").contains(rule);
  }

  private static Optional<YamlNode> replacementFor(YamlNode.Keys keys, String path) {
    String last = last(path);
    if (KeyGroup.BODY_SETTINGS.contains(last) && !path.matches("bodies\\.[^.]+\\.business\\..*")) {
      return Optional.of(YamlTreeTransforms.textAt(keys, "not set"));
    }
    if (last.equals("extension")) {
      return Optional.of(YamlTreeTransforms.textAt(keys, "none"));
    }
    if (path.matches("bodies\\.[^.]+")) {
      return Optional.of(withPlaceholderRule(YamlTreeTransforms.without(keys, "seats")));
    }
    if (last.equals("referral")) {
      return Optional.of(
          withPlaceholderRule(YamlTreeTransforms.without(keys, "by", "asks", "facts", "reason")));
    }
    return path.matches(".*\\.options\\.[^.]+") && keys.at("when").isPresent()
        ? Optional.of(
            YamlTreeTransforms.without(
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
  private static YamlNode.Keys withPlaceholderRule(YamlNode.Keys keys) {
    YamlNode.Keys withoutRule =
        YamlTreeTransforms.without(keys, KeyGroup.RULE_DEFINITION.keys().toArray(String[]::new));
    withoutRule = YamlTreeTransforms.without(withoutRule, "also carries");
    return YamlTreeTransforms.with(withoutRule, "rule", YamlTreeTransforms.textAt(keys, NOTHING));
  }

  /** The id of the placeholder rule. */
  static final String NOTHING = "NOTHING";

  /**
   * Copies every rule definition to the top-level {@code rules}, so that references still resolve
   * if the defining section was removed. The mutated document's definitions take precedence, so
   * that a mutated level is preserved.
   */
  static YamlNode.Keys hoistRules(
      YamlNode.Keys mutated, YamlNode.Keys original, Optional<String> without) {
    Map<String, YamlNode> rules = new LinkedHashMap<>();
    for (YamlNode.Keys each : List.of(mutated, original)) {
      YamlTreeTransforms.forEachMapping(
          each,
          List.of(),
          (keys, above) ->
              YamlTreeTransforms.text(keys, "rule")
                  .filter(id -> keys.at("says").isPresent() && !without.equals(Optional.of(id)))
                  .ifPresent(id -> rules.putIfAbsent(id, ruleDefinition(keys))));
    }
    rules.put(NOTHING, placeholderRule(original));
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

  private static YamlNode placeholderRule(YamlNode.Keys original) {
    String document =
        original.at("documents").orElse(original) instanceof YamlNode.Keys documents
            ? documents.entries().keySet().stream().findFirst().orElse("")
            : "";
    YamlNode.Keys keys = new YamlNode.Keys(YamlTreeTransforms.noLocation(), Map.of());
    keys = YamlTreeTransforms.with(keys, "rule", YamlTreeTransforms.textAt(keys, NOTHING));
    keys = YamlTreeTransforms.with(keys, "says", YamlTreeTransforms.textAt(keys, "Nothing."));
    keys = YamlTreeTransforms.with(keys, "cites", YamlTreeTransforms.textAt(keys, document));
    return YamlTreeTransforms.with(keys, "level", YamlTreeTransforms.textAt(keys, "inform"));
  }

  private static String last(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }
}
