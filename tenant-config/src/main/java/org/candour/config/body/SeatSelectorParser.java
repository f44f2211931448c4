package org.candour.config.body;

import java.util.Optional;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.parser.SymbolKind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.quorum.SeatClass;

/** Parses a selection of seats: those with a tag, those without it, or all. */
record SeatSelectorParser(FrameworkParseContext context) {

  /** Parses {@code of seats} or {@code of other seats}. With neither, all seats are selected. */
  SeatClass seats(YamlSection section) {
    Optional<YamlNode.Text> text = section.optionalText("of seats");
    Optional<YamlNode.Text> others = section.optionalText("of other seats");
    if (text.isPresent()) {
      return SeatClass.tagged(tag(text.get()), displayName(text.get()));
    }
    return others.map(id -> SeatClass.others(tag(id), displayName(id))).orElse(SeatClass.every());
  }

  String tag(YamlNode.Text id) {
    return context.names().check(SymbolKind.TAG, id);
  }

  String displayName(YamlNode.Text id) {
    return context.names().displayName(SymbolKind.TAG, id.text());
  }
}
