package org.candour.application.common.imports;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What an import would do. Every row with text is either taken or left out.
 *
 * @param headings the headings of the taken rows' {@code cells}
 * @param guesses what was assumed or ignored in rows that are taken
 * @param notes what was assumed or ignored in the whole file
 * @param problems why nothing can be saved until the user changes the choices or the file
 * @param leaverSigns what was not understood in a file that gives people access
 */
public record ImportPreview<T>(
    List<ImportColumn> columns,
    List<ImportOption> options,
    Set<String> selectedOptions,
    List<SheetMatch> sheets,
    List<ValueMatch> values,
    List<String> headings,
    List<Taken<T>> taken,
    List<RowMessage> leftOut,
    List<RowMessage> guesses,
    List<String> notes,
    List<String> problems,
    List<String> leaverSigns) {

  /**
   * How a sheet is read.
   *
   * @param number its one-based position
   * @param headingRow the row number, or 0 if it has no headings
   * @param firstRows the numbers of the rows that could hold the headings
   * @param remembered whether the columns are matched as in an earlier import
   */
  public record SheetMatch(
      int number,
      String name,
      boolean hidden,
      boolean included,
      int rowsRead,
      int headingRow,
      List<Integer> firstRows,
      boolean remembered,
      List<ColumnMatch> columns,
      List<String> notes) {}

  /**
   * A column of the file that has text.
   *
   * @param example the start of its first value
   * @param target the id of the target column, or empty if it is not imported
   */
  public record ColumnMatch(
      String letter, String heading, String example, boolean hidden, String target) {}

  /**
   * A distinct text in a column that has fixed values.
   *
   * @param value the id of the value that it maps to, or empty if none is chosen
   * @param sheet the number of the sheet for which it is matched, or 0 for the whole file
   * @param suggested whether the value is a default that no one chose and the text does not name
   */
  public record ValueMatch(
      String column, String text, int rows, String value, int sheet, boolean suggested) {
    ImportChoices.ColumnText key() {
      return new ImportChoices.ColumnText(column, text, sheet);
    }

    /** Returns the colour as #RRGGBB if the text describes a fill colour; otherwise empty. */
    public String colour() {
      return FillColour.codeIn(text);
    }
  }

  /** Returns the name of a sheet by its number. */
  public String sheetName(int number) {
    return sheets.stream()
        .filter(sheet -> sheet.number() == number)
        .map(SheetMatch::name)
        .findFirst()
        .orElse("");
  }

  /** A row that is imported, with its cells as they will be shown. */
  public record Taken<T>(String sheet, int row, T parsed, List<String> cells) {}

  /** A sentence about one row. */
  public record RowMessage(String sheet, int row, String message) {
    public boolean isAbout(Taken<?> taken) {
      return row == taken.row() && sheet.equals(taken.sheet());
    }
  }

  public int rowsRead() {
    return sheets.stream().mapToInt(SheetMatch::rowsRead).sum();
  }

  /** Whether the user has still to say that none of the {@link #leaverSigns} marks a leaver. */
  public boolean asksAboutLeavers() {
    return !leaverSigns.isEmpty() && !selectedOptions.contains(ImportOption.NO_LEAVERS.id());
  }

  public boolean canSave() {
    return hasRowsToSave() && !asksAboutLeavers();
  }

  public boolean hasRowsToSave() {
    return problems.isEmpty() && !taken.isEmpty();
  }

  public List<T> parsedRows() {
    return taken.stream().map(Taken::parsed).toList();
  }

  /** Whether there are rows to save, or may be once the values are matched. */
  public boolean offersSaving() {
    return hasRowsToSave()
        || (problems.isEmpty() && values.stream().anyMatch(match -> match.value().isEmpty()));
  }

  /**
   * Whether it leaves out, asks, assumes or remarks on anything that an earlier preview did not.
   */
  public boolean hasNewsSince(ImportPreview<?> seen) {
    Set<ImportChoices.ColumnText> asked =
        seen.values().stream().map(ValueMatch::key).collect(Collectors.toSet());
    return !seen.problems().containsAll(problems)
        || !Set.copyOf(seen.leftOut()).containsAll(leftOut)
        || !Set.copyOf(seen.guesses()).containsAll(guesses)
        || !Set.copyOf(seen.leaverSigns()).containsAll(leaverSigns)
        || values.stream()
            .anyMatch(
                match ->
                    (match.value().isEmpty() || match.suggested()) && !asked.contains(match.key()));
  }
}
