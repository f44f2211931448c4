package org.candour.config.part;

import java.util.Optional;
import org.candour.config.tree.YamlNode;
import org.candour.config.tree.YamlSection;
import org.candour.framework.Occasion;

/** Parses an occasion: an event that can trigger a requirement outside any review. */
public final class OccasionParser {
  private final FrameworkParseContext known;

  public OccasionParser(FrameworkParseContext known) {
    this.known = known;
  }

  public Occasion occasion(YamlSection section) {
    Optional<YamlNode.Text> review = section.optionalText("review");
    Optional<YamlNode.Text> step =
        review.isPresent() ? section.optionalText("step") : Optional.empty();
    return new Occasion(
        section.id(),
        section.text("name"),
        review.map(id -> known.names().check(SymbolKind.REVIEW, id)),
        step.map(YamlNode.Text::text));
  }
}
