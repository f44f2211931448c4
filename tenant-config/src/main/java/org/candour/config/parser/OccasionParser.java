package org.candour.config.parser;

import java.util.Optional;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.framework.Occasion;

/** Parses an occasion: an event that can trigger a requirement outside any review. */
public record OccasionParser(FrameworkParseContext context) {

  public Occasion occasion(YamlSection section) {
    Optional<YamlNode.Text> review = section.optionalText("review");
    Optional<YamlNode.Text> step =
        review.isPresent() ? section.optionalText("step") : Optional.empty();
    return new Occasion(
        section.id(),
        section.text("name"),
        review.map(id -> context.names().check(SymbolKind.REVIEW, id)),
        step.map(YamlNode.Text::text));
  }
}
