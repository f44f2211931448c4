package org.candour.application.common.imports;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.engine.validation.Strictness;

/**
 * What the user chose in the preview. Anything left open is remembered from an earlier import, or
 * else guessed.
 *
 * @param sheets by one-based sheet number
 * @param values the id of the value that each text maps to; empty to leave its rows out
 * @param options the ids of the selected options
 * @param releasedWords whether {@link ReleasedWords} supplies default matches
 */
public record ImportChoices(
    Map<Integer, SheetChoice> sheets,
    Map<ColumnText, String> values,
    Set<String> options,
    boolean releasedWords) {
  public static final ImportChoices NONE = new ImportChoices(Map.of(), Map.of(), Set.of());

  public ImportChoices {
    sheets = Map.copyOf(sheets);
    values = Map.copyOf(values);
    options = Set.copyOf(options);
  }

  public ImportChoices(
      Map<Integer, SheetChoice> sheets, Map<ColumnText, String> values, Set<String> options) {
    this(sheets, values, options, false);
  }

  /**
   * The choices for one sheet.
   *
   * @param headingRow the row number, or 0 if the sheet has no headings
   * @param columns the target column's id by column letter; other columns are not imported
   */
  public record SheetChoice(
      Optional<Boolean> included,
      Optional<Integer> headingRow,
      Optional<Map<String, String>> columns) {
    static final SheetChoice NONE =
        new SheetChoice(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * A text in a target column, ignoring case and punctuation.
   *
   * @param sheet the one-based number of the sheet in which it has this meaning, or 0 for all
   */
  public record ColumnText(String column, String text, int sheet) {
    public ColumnText {
      text = ImportColumn.normaliseValue(text);
    }

    public ColumnText(String column, String text) {
      this(column, text, 0);
    }
  }

  public ImportChoices with(ImportOption option) {
    Set<String> selected = new HashSet<>(options);
    selected.add(option.id());
    return new ImportChoices(sheets, values, selected, releasedWords);
  }

  /** Returns the ids in {@link #values} that none of these columns has. */
  public List<String> unknownColumns(List<ImportColumn> columns) {
    return values.keySet().stream()
        .map(ColumnText::column)
        .filter(id -> columns.stream().noneMatch(column -> column.id().equals(id)))
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * A client from before 2026-12-31 gets default matches, and is told about leavers but not asked.
   */
  public ImportChoices under(Strictness strictness) {
    return strictness.includes(Strictness.RELEASE_1_1)
        ? this
        : new ImportChoices(sheets, values, options, true).with(ImportOption.NO_LEAVERS);
  }
}
