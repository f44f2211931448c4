package org.candour.config.parser;

import java.time.Month;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;

/** Parses a list of month names. */
public final class MonthListParser {
  private MonthListParser() {}

  /** Parses the months under an existing key. At least one is required. */
  public static Set<Month> of(YamlSection section, String key, FrameworkParseContext context) {
    Set<Month> months = EnumSet.noneOf(Month.class);
    for (YamlNode.Text text : section.texts(key)) {
      months.add(KeywordSet.MONTHS.of(Optional.of(text), context.frameworkErrors()));
    }
    if (section.items(key).isEmpty()) {
      section.reportError(Kind.NO_PARTS, key);
    }
    return months.isEmpty() ? EnumSet.of(Month.JANUARY) : months;
  }
}
