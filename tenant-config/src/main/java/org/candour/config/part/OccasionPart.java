package org.candour.config.part;

import java.util.Optional;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.framework.Occasion;

/** Parses an occasion: an event that can trigger a requirement outside any review. */
public final class OccasionPart {
  private final PartContext known;

  public OccasionPart(PartContext known) {
    this.known = known;
  }

  public Occasion occasion(Section section) {
    Optional<Node.Text> review = section.maybe("review");
    Optional<Node.Text> step = review.isPresent() ? section.maybe("step") : Optional.empty();
    return new Occasion(
        section.id(),
        section.text("name"),
        review.map(id -> known.names().check(Name.REVIEW, id)),
        step.map(Node.Text::text));
  }
}
