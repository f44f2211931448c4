package org.candour.config.part;

import java.time.DateTimeException;
import java.time.LocalDate;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.tree.Node;

/**
 * Parses an ISO date in a framework. On invalid input it reports an error and returns the epoch.
 */
public final class Dates {
  private Dates() {}

  public static LocalDate day(Node.Text text, Defects defects) {
    if (!text.text().matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")) {
      defects.add(
          text.place(),
          Kind.BAD_VALUE,
          text.text(),
          "a day such as 2026-04-01",
          OtherForm.day(text.text()).orElse(""));
      return LocalDate.EPOCH;
    }
    try {
      return LocalDate.parse(text.text());
    } catch (DateTimeException e) {
      defects.add(text.place(), Kind.NO_SUCH_DAY, text.text());
      return LocalDate.EPOCH;
    }
  }
}
