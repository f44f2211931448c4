package org.candour.application.imports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.imports.ImportChoices.ColumnText;
import org.candour.application.imports.ImportPreview.ValueMatch;

/**
 * Matches the texts in columns with fixed values, and counts each distinct text for the preview.
 */
final class ValueMatcher {
  /** Further texts are still matched by name, but the user is not asked about them. */
  private static final int MAX_LISTED = 100;

  private final List<ImportColumn> columns;
  private final ImportChoices choices;
  private final RememberedChoices remembered;
  private final Map<ColumnText, ValueMatch> found = new LinkedHashMap<>();

  ValueMatcher(List<ImportColumn> columns, ImportChoices choices, RememberedChoices remembered) {
    this.columns = columns;
    this.choices = choices;
    this.remembered = remembered;
  }

  Optional<String> match(String column, String text) {
    String shown = ImportRow.excerpt(text);
    ColumnText key = new ColumnText(column, shown);
    ValueMatch before = found.get(key);
    ValueMatch match =
        before == null
            ? new ValueMatch(column, shown, 1, resolve(key, text))
            : new ValueMatch(column, before.text(), before.rows() + 1, before.value());
    if (before != null || found.size() < MAX_LISTED) {
      found.put(key, match);
    }
    return Optional.of(match.value()).filter(value -> !value.isEmpty());
  }

  private String resolve(ColumnText key, String text) {
    List<ImportOption> values =
        columns.stream()
            .filter(column -> column.id().equals(key.column()))
            .flatMap(column -> column.values().stream())
            .toList();
    Optional<String> chosen =
        Optional.ofNullable(choices.values().get(key)).or(() -> remembered.value(key));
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
        .orElse("");
  }

  List<ValueMatch> matches() {
    return List.copyOf(found.values());
  }
}
