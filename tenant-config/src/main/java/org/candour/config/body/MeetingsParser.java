package org.candour.config.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.parser.FrequencyParser;
import org.candour.config.parser.KeywordSet;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.rule.Rule;

/** Parses how often a body meets, given as one rule or a list of rules. */
record MeetingsParser(FrameworkParseContext context) {

  List<MeetingProgramme> meetings(YamlSection body) {
    return body.items("meetings").stream()
        .flatMap(
            node -> YamlSection.read(node, context.frameworkErrors(), this::programmes).stream())
        .toList();
  }

  private List<MeetingProgramme> programmes(YamlSection section) {
    Rule rule = context.rules().of(section);
    FrequencyParser part = new FrequencyParser(context);
    Optional<LocalDate> since = part.since(section);
    Optional<MeetingMode> mode =
        section
            .optionalText("held")
            .map(text -> KeywordSet.HELD.of(Optional.of(text), context.frameworkErrors()));
    return part.frequencies(section).stream()
        .map(frequency -> new MeetingProgramme(rule, frequency, mode, since))
        .toList();
  }
}
