package org.candour.config.parser;

import java.time.DateTimeException;
import java.time.LocalDate;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;

/**
 * Parses an ISO date in a framework. On invalid input it reports an error and returns the epoch.
 */
public final class FrameworkDateParser {
  private FrameworkDateParser() {}

  public static LocalDate parse(YamlNode.Text text, ErrorCollector errors) {
    if (!text.text().matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")) {
      errors.add(
          text.location(),
          Kind.BAD_VALUE,
          text.text(),
          "a date such as 2026-04-01",
          InformalInputNormaliser.normaliseDate(text.text()).orElse(""));
      return LocalDate.EPOCH;
    }
    try {
      return LocalDate.parse(text.text());
    } catch (DateTimeException e) {
      errors.add(text.location(), Kind.NO_SUCH_DAY, text.text());
      return LocalDate.EPOCH;
    }
  }
}
