package org.candour.config.parser;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.RecordFigure;
import org.candour.domain.criteria.Value;

/** Parses a condition that compares a figure with an amount or with another figure. */
record FigureConditionParser(
    FrameworkParseContext context, Map<String, Criterion.NumberIs.Operator> comparisons) {

  /**
   * Parses the condition.
   *
   * @param inReview whether it belongs to a step or its limits, the only places that have figures
   */
  Criterion parse(YamlSection section, boolean inReview) {
    Optional<YamlNode.Text> name = section.optionalText("figure");
    RecordFigure figure = KeywordSet.FIGURES.of(name, context.frameworkErrors());
    if (!inReview) {
      name.ifPresent(
          text -> context.names().reportUnresolved("figure that can be used here", text, Set.of()));
    }
    String key = comparisons.keySet().stream().filter(section::has).findFirst().orElse("more than");
    Optional<YamlNode.Text> bound = section.requiredText(key);
    Optional<RecordFigure> other =
        bound
            .flatMap(text -> RecordFigure.named(text.text()))
            .filter(that -> that.unit() == figure.unit());
    Optional<Long> amount = bound.flatMap(text -> amount(figure, text.text()));
    if (other.isEmpty() && amount.isEmpty()) {
      bound.ifPresent(
          text ->
              context
                  .names()
                  .reportUnresolved("amount or figure of the same kind", text, alike(figure)));
    }
    return new Criterion.FigureIs(
        figure,
        Objects.requireNonNull(comparisons.get(key)),
        amount.orElse(0L),
        other,
        section.optionalString("words"));
  }

  private static Optional<Long> amount(RecordFigure figure, String text) {
    if (figure.unit() == RecordFigure.Unit.PENCE) {
      return Value.Money.parse(text).map(Value.Money::pence);
    }
    return text.matches("[0-9]{1,9}") ? Optional.of(Long.parseLong(text)) : Optional.empty();
  }

  private static Set<String> alike(RecordFigure figure) {
    return Arrays.stream(RecordFigure.values())
        .filter(other -> other != figure && other.unit() == figure.unit())
        .map(RecordFigure::keyword)
        .collect(Collectors.toSet());
  }
}
