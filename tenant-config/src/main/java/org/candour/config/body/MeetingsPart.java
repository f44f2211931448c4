package org.candour.config.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.body.Mode;
import org.candour.body.Programme;
import org.candour.config.part.FrequencyPart;
import org.candour.config.part.PartContext;
import org.candour.config.part.WordSet;
import org.candour.config.tree.Section;
import org.candour.rule.Rule;

/** Parses how often a body meets, given as one rule or a list of rules. */
final class MeetingsPart {
  private final PartContext known;

  MeetingsPart(PartContext known) {
    this.known = known;
  }

  List<Programme> meetings(Section body) {
    return body.items("meetings").stream()
        .flatMap(node -> Section.read(node, known.defects(), this::programmes).stream())
        .toList();
  }

  private List<Programme> programmes(Section section) {
    Rule rule = known.rules().of(section);
    FrequencyPart part = new FrequencyPart(known);
    Optional<LocalDate> since = part.since(section);
    Optional<Mode> mode =
        section.maybe("held").map(text -> WordSet.HELD.of(Optional.of(text), known.defects()));
    return part.frequencies(section).stream()
        .map(frequency -> new Programme(rule, frequency, mode, since))
        .toList();
  }
}
