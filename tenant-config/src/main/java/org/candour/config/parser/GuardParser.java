package org.candour.config.parser;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.ReasonRequirement;
import org.candour.domain.pathway.StepGuard;

/** Parses a step's guard: when the step applies and what must precede it. */
final class GuardParser {
  private final FrameworkParseContext context;
  private final StepSymbolTable steps;

  GuardParser(FrameworkParseContext context, StepSymbolTable steps) {
    this.context = context;
    this.steps = steps;
  }

  StepGuard guard(YamlSection section, Optional<String> neededUntil) {
    return new StepGuard(
        new CriterionParser(context, steps).parseOptional(section, "when"),
        section.items("after").stream().flatMap(node -> after(node, section).stream()).toList(),
        section.flag("even when closed", false),
        section.items("after one of").stream()
            .flatMap(node -> after(node, section).stream())
            .toList(),
        Stream.concat(
                separations(section, "other person than", false),
                separations(section, "other agency than", true))
            .toList(),
        section.items("takes a reason").stream()
            .map(node -> YamlSection.read(node, context.frameworkErrors(), this::reason))
            .toList(),
        section.items("only who answered").stream()
            .flatMap(node -> after(node, section).stream())
            .toList(),
        neededUntil,
        new StepItemsParser(context).items(section),
        section.flag("newly required", false));
  }

  /** Parses a circumstance in which the step requires a reason. */
  private ReasonRequirement reason(YamlSection section) {
    return new ReasonRequirement(
        context.rules().of(section),
        new CriterionParser(context).parseOptional(section, "when"),
        section
            .optionalText("held")
            .map(text -> KeywordSet.HELD.of(Optional.of(text), context.frameworkErrors())),
        section.optionalText("unless heard").map(steps::check));
  }

  /**
   * Parses a separation of duties: the earlier steps, which may include the referral, that this
   * step's actor must have had no part in.
   */
  private Stream<StepGuard.Separation> separations(
      YamlSection section, String key, boolean agency) {
    return section.texts(key).stream()
        .map(
            text ->
                new StepGuard.Separation(
                    text.text().equals(AnchorParser.REFERRAL)
                        ? Optional.empty()
                        : Optional.of(steps.check(text)),
                    agency));
  }

  /** Parses a prerequisite: a step id, or a step with its required outcomes. */
  private List<StepGuard.After> after(YamlNode node, YamlSection section) {
    if (!(node instanceof YamlNode.Keys keys)) {
      return section.text(node).stream()
          .map(step -> new StepGuard.After(steps.check(step), Set.of()))
          .toList();
    }
    return keys.entries().entrySet().stream()
        .map(
            e ->
                after(
                    new YamlNode.Text(e.getValue().key(), e.getKey()),
                    e.getValue().value(),
                    section))
        .toList();
  }

  private StepGuard.After after(YamlNode.Text step, YamlNode outcomes, YamlSection section) {
    steps.check(step);
    Set<String> read = new LinkedHashSet<>();
    List<YamlNode> all =
        outcomes instanceof YamlNode.Items items ? items.items() : List.of(outcomes);
    for (YamlNode yamlNode : all) {
      section.text(yamlNode).ifPresent(text -> read.add(steps.checkOutcome(step.text(), text)));
    }
    return new StepGuard.After(step.text(), read);
  }
}
