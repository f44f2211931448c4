package org.candour.document.read.table;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A workbook's cell as it is stored.
 *
 * @param runs its text, or none for a number that has yet to be formatted
 * @param rules the conditional formats that come with its style
 */
record StoredCell(
    List<Run> runs,
    @Nullable Double number,
    String isoDate,
    CellFormat format,
    List<ConditionalRule> rules) {
  static final StoredCell EMPTY = of(List.of(), CellFormat.NONE);

  record Run(String text, CellFormat format) {}

  static StoredCell of(List<Run> runs, CellFormat format) {
    return new StoredCell(runs, null, "", format, List.of());
  }

  static StoredCell of(String text, CellFormat format) {
    return of(List.of(new Run(text, CellFormat.NONE)), format);
  }

  static StoredCell of(double number, CellFormat format) {
    return new StoredCell(List.of(), number, "", format, List.of());
  }

  String text() {
    return runs.size() == 1
        ? runs.get(0).text()
        : runs.stream().map(Run::text).collect(Collectors.joining());
  }

  boolean isBlank() {
    return number == null && text().isBlank();
  }
}
