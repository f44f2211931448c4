package org.candour.application.common.imports;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.imports.ImportChoices.ColumnText;
import org.candour.application.common.imports.ImportPreview.ValueMatch;

/**
 * Matches the texts in columns with fixed values, and counts each distinct text for the preview.
 */
final class ValueMatcher {
  /** Further texts of a column are still matched by name, but the user is not asked about them. */
  private static final int MAX_LISTED = 100;

  private final List<ImportColumn> columns;
  private final ImportChoices choices;
  private final RememberedChoices remembered;
  private final Map<ColumnText, ValueMatch> found = new LinkedHashMap<>();
  private final Map<String, Integer> listed = new HashMap<>();

  ValueMatcher(List<ImportColumn> columns, ImportChoices choices, RememberedChoices remembered) {
    this.columns = columns;
    this.choices = choices;
    this.remembered = remembered;
  }

  /**
   * Returns the id of the value that a text maps to.
   *
   * @param sheet the sheet for which it is matched, or 0 for the whole file
   * @param suggestion the id to use if nothing is chosen and no value has that name; may be empty
   */
  Optional<String> match(
      String column, String text, int sheet, String sheetName, String suggestion) {
    String shown = ImportRow.excerpt(text);
    ColumnText key = new ColumnText(column, shown, sheet);
    ValueMatch before = found.get(key);
    ValueMatch match =
        before == null
            ? new ValueMatch(column, shown, 1, resolve(key, text, sheetName, suggestion), sheet)
            : new ValueMatch(column, before.text(), before.rows() + 1, before.value(), sheet);
    if (before != null || listed.merge(column, 1, Integer::sum) <= MAX_LISTED) {
      found.put(key, match);
    }
    return Optional.of(match.value()).filter(value -> !value.isEmpty());
  }

  private String resolve(ColumnText key, String text, String sheetName, String suggestion) {
    List<ImportOption> values =
        columns.stream()
            .filter(column -> column.id().equals(key.column()))
            .flatMap(column -> column.values().stream())
            .toList();
    Optional<String> chosen =
        Optional.ofNullable(choices.values().get(key))
            .or(
                () ->
                    Optional.ofNullable(
                        choices.values().get(new ColumnText(key.column(), key.text()))))
            .or(() -> remembered.value(key, sheetName));
    String name = ImportColumn.normaliseValue(text);
    return values.stream()
        .filter(
            value ->
                chosen.isPresent()
                    ? value.id().equals(chosen.get())
                    : name.equals(ImportColumn.normaliseValue(value.label()))
                        || name.equals(ImportColumn.normaliseValue(value.id())))
        .map(ImportOption::id)
        .findFirst()
        .orElse(chosen.isPresent() ? "" : suggestion);
  }

  /** Returns the matches by target column, then in the order found. */
  List<ValueMatch> matches() {
    return columns.stream()
        .flatMap(
            column -> found.values().stream().filter(match -> match.column().equals(column.id())))
        .toList();
  }
}
