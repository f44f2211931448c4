package org.candour.config.parser;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.pathway.RetentionRules.RetentionPeriod;

/** Parses the retention period for each kind of record. */
public record RetentionParser(FrameworkParseContext context) {
  private static final Pattern AMOUNT = Pattern.compile("([1-9][0-9]{0,2}) (year|month)s?");
  private static final String AN_AMOUNT = "years or months, such as 25 years or 18 months";
  private static final int YEAR = 12;

  public RetentionRules retention(YamlSection root) {
    return root.subsection("retention", this::read).orElse(RetentionRules.notSet());
  }

  private RetentionRules read(YamlSection section) {
    return new RetentionRules(
        section.sections("cases", this::ofCases),
        section.subsection(
            "cases without a review", yamlSection -> retentionPeriod(yamlSection, List.of())),
        section.subsection("meetings", yamlSection -> retentionPeriod(yamlSection, List.of())),
        section.subsection("people", yamlSection -> retentionPeriod(yamlSection, List.of())));
  }

  private RetentionPeriod ofCases(YamlSection section) {
    return retentionPeriod(
        section, context.names().checkAll(SymbolKind.REVIEW, section.texts("reviews")));
  }

  private RetentionPeriod retentionPeriod(YamlSection section, List<String> reviews) {
    int months = section.requiredText("kept for").map(this::months).orElse(1);
    return new RetentionPeriod(months, reviews, context.rules().of(section));
  }

  private int months(YamlNode.Text text) {
    Matcher amount = AMOUNT.matcher(text.text());
    if (!amount.matches()) {
      context.reportBadValue(text, AN_AMOUNT);
      return 1;
    }
    return Integer.parseInt(amount.group(1)) * (amount.group(2).equals("year") ? YEAR : 1);
  }
}
