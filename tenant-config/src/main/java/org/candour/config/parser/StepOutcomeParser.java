package org.candour.config.parser;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.StepMatcher;

/**
 * Parses references to steps, optionally with outcomes. Outside a review they are validated later,
 * once all reviews have been parsed.
 */
record StepOutcomeParser(Optional<StepSymbolTable> steps) {

  List<StepMatcher> moves(YamlSection section, String key) {
    return section.items(key).stream().flatMap(node -> moves(node, section)).toList();
  }

  private Stream<StepMatcher> moves(YamlNode node, YamlSection section) {
    if (!(node instanceof YamlNode.Keys keys)) {
      return section.text(node).stream().map(step -> new StepMatcher(step(step), Set.of()));
    }
    return keys.entries().entrySet().stream()
        .map(
            e ->
                move(
                    new YamlNode.Text(e.getValue().key(), e.getKey()),
                    e.getValue().value(),
                    section));
  }

  private StepMatcher move(YamlNode.Text step, YamlNode outcomes, YamlSection section) {
    Set<String> read = new LinkedHashSet<>();
    List<YamlNode> all =
        outcomes instanceof YamlNode.Items items ? items.items() : List.of(outcomes);
    all.forEach(
        yamlNode -> section.text(yamlNode).ifPresent(text -> read.add(outcome(step, text))));
    return new StepMatcher(step(step), read);
  }

  private String step(YamlNode.Text step) {
    return steps.map(names -> names.check(step)).orElse(step.text());
  }

  private String outcome(YamlNode.Text step, YamlNode.Text outcome) {
    return steps.map(names -> names.checkOutcome(step.text(), outcome)).orElse(outcome.text());
  }
}
