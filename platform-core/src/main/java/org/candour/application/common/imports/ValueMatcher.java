package org.candour.application.common.imports;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
    List<ImportOption> values = valuesOf(column);
    Optional<String> answer = YesOrNo.read(text).map(yes -> yes ? "yes" : "no");
    // In another file, a bare yes may have answered the opposite question.
    boolean bareAnswer = answer.isPresent() && Character.isLetter(text.charAt(0));
    return count(
        column,
        ImportRow.excerpt(text),
        sheet,
        key ->
            chosen(key, bareAnswer ? Optional.empty() : remembered.value(key, sheetName))
                .or(
                    () ->
                        values.stream()
                            .filter(
                                value ->
                                    value.isNamed(text) || answer.equals(Optional.of(value.id())))
                            .map(ImportOption::id)
                            .findFirst()),
        suggestion);
  }

  /**
   * Returns the id of the value that a text maps to under its heading.
   *
   * @param row tells apart long texts that start alike
   * @param headings those of its sheet, with which a blank is remembered
   */
  Optional<String> match(
      String column, HeadedText cell, int row, List<String> headings, String suggestion) {
    return count(
        column,
        cell.shown() + (cell.isShortened() ? " (row " + row + ")" : ""),
        0,
        key ->
            chosen(
                    key,
                    cell.isComplete() ? remembered.value(key, "") : remembered.blank(key, headings))
                .or(() -> cell.stated(valuesOf(column)).map(ImportOption::id)),
        suggestion);
  }

  private Optional<String> count(
      String column,
      String shown,
      int sheet,
      Function<ColumnText, Optional<String>> resolve,
      String suggestion) {
    ColumnText key = new ColumnText(column, shown, sheet);
    ValueMatch before = found.get(key);
    ValueMatch match =
        before == null
            ? resolve
                .apply(key)
                .map(id -> new ValueMatch(column, shown, 1, id, sheet, false))
                .orElseGet(
                    () ->
                        new ValueMatch(column, shown, 1, suggestion, sheet, !suggestion.isEmpty()))
            : new ValueMatch(
                column,
                before.text(),
                before.rows() + 1,
                before.value(),
                sheet,
                before.suggested());
    if (before != null || listed.merge(column, 1, Integer::sum) <= MAX_LISTED) {
      found.put(key, match);
    }
    return Optional.of(match.value()).filter(value -> !value.isEmpty());
  }

  /** Returns the user's choice, now or earlier. An empty text leaves the rows out. */
  private Optional<String> chosen(ColumnText key, Optional<String> earlier) {
    return Optional.ofNullable(choices.values().get(key))
        .or(
            () ->
                Optional.ofNullable(choices.values().get(new ColumnText(key.column(), key.text()))))
        .or(() -> earlier)
        .map(
            id ->
                valuesOf(key.column()).stream().anyMatch(value -> value.id().equals(id)) ? id : "");
  }

  private List<ImportOption> valuesOf(String id) {
    return columns.stream()
        .filter(column -> column.id().equals(id))
        .findFirst()
        .map(ImportColumn::values)
        .orElse(List.of());
  }

  /** Returns the matches by target column, then in the order found. */
  List<ValueMatch> matches() {
    return columns.stream()
        .flatMap(
            column -> found.values().stream().filter(match -> match.column().equals(column.id())))
        .toList();
  }
}
