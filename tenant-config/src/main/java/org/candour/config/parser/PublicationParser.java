package org.candour.config.parser;

import java.util.Optional;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.rule.Rule;

/** Parses what a duty publishes. */
record PublicationParser(FrameworkParseContext context, Rule ofStep) {
  static final String KEY = "publishes";

  private static final String WITHHELD = "without the document if";

  private static final KeywordSet<Boolean> TO_EVERY_AGENCY =
      new KeywordSet<>(false).and("public", false).and("every agency", true);

  PublicationRules rules(YamlSection section) {
    Optional<String> document = section.optionalString("document");
    return new PublicationRules(
        KeywordSet.RELEASE_KINDS.of(section.requiredText("as"), context.frameworkErrors()),
        TO_EVERY_AGENCY.of(section.optionalText("to"), context.frameworkErrors()),
        document,
        section.strings(WITHHELD),
        section.flag("names the reviewer", false),
        section.optionalText("stays for").map(new TimeAmountParser(context)::days),
        context.rules().optionalRule(section).orElse(ofStep));
  }
}
