package org.candour.config.body;

import java.util.Optional;
import org.candour.config.part.Name;
import org.candour.config.part.PartContext;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.quorum.SeatClass;

/** Parses a selection of seats: those with a tag, those without it, or all. */
final class SeatsText {
  private final PartContext known;

  SeatsText(PartContext known) {
    this.known = known;
  }

  /** Parses {@code of seats} or {@code of other seats}. With neither, all seats are selected. */
  SeatClass seats(Section section) {
    Optional<Node.Text> those = section.maybe("of seats");
    Optional<Node.Text> others = section.maybe("of other seats");
    if (those.isPresent()) {
      return SeatClass.tagged(tag(those.get()), called(those.get()));
    }
    return others.map(id -> SeatClass.others(tag(id), called(id))).orElse(SeatClass.every());
  }

  String tag(Node.Text id) {
    return known.names().check(Name.TAG, id);
  }

  String called(Node.Text id) {
    return known.names().called(Name.TAG, id.text());
  }
}
