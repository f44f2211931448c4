package org.candour.application.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.document.table.Cell;
import org.candour.document.table.Row;
import org.candour.document.table.Sheet;
import org.candour.domain.form.TextInput;

/**
 * A row as a target's parser sees it: by target column, with a place for rejections and guesses.
 */
public final class ImportRow {
  /** What people type in a cell that has no value. */
  private static final Set<String> DASHES = Set.of("-", "–", "—", "--");

  private static final int EXCERPT_LENGTH = 60;

  private final Row row;
  private final SheetLayout layout;
  private final ValueMatcher values;
  private final List<String> rejections = new ArrayList<>();
  private final List<String> guesses = new ArrayList<>();

  ImportRow(Row row, SheetLayout layout, ValueMatcher values) {
    this.row = row;
    this.layout = layout;
    this.values = values;
  }

  /** Returns the cell for a target column, which is empty if the sheet has no such column. */
  public Cell cell(String column) {
    return layout.positionsOf(column).stream().findFirst().map(row::cell).orElse(Cell.EMPTY);
  }

  /** Returns the displayed text. Where columns are combined, later ones follow their headings. */
  public String text(String column) {
    List<Integer> positions = layout.positionsOf(column);
    return positions.stream()
        .filter(position -> !text(row.cell(position)).isEmpty())
        .map(
            position ->
                position.equals(positions.get(0)) || layout.heading(position).isEmpty()
                    ? text(row.cell(position))
                    : layout.heading(position) + ": " + text(row.cell(position)))
        .collect(Collectors.joining("\n"));
  }

  static String text(Cell cell) {
    String text = TextInput.strip(TextInput.multiline(cell.text()));
    return DASHES.contains(text) ? "" : text;
  }

  /** Returns the text with each run of spaces and line breaks replaced by one space. */
  public String line(String column) {
    return oneLine(text(column));
  }

  static String oneLine(String text) {
    return text.replaceAll("[\\s\\p{Z}]+", " ");
  }

  /** Returns the id of the value that the text in a column with fixed values maps to. */
  public Optional<String> value(String column) {
    return values.match(column, line(column));
  }

  /** Leaves the row out because of one of its cells. */
  public void reject(String column, String reason) {
    rejections.add(prefix(column) + reason);
  }

  /** Leaves the row out. */
  public <T> Optional<T> reject(String reason) {
    rejections.add(reason);
    return Optional.empty();
  }

  public boolean isRejected() {
    return !rejections.isEmpty();
  }

  /** Tells the user how an unclear cell was interpreted. */
  public void guess(String column, String interpretation) {
    guesses.add(prefix(column) + interpretation);
  }

  public void note(String message) {
    guesses.add(message);
  }

  private String prefix(String column) {
    return layout.positionsOf(column).stream()
        .findFirst()
        .map(position -> "Column " + Sheet.columnLetter(position) + ": ")
        .orElse("");
  }

  /** Returns the start of a text in quotation marks, for use in a message. */
  public static String quote(String text) {
    return "“" + excerpt(text) + "”";
  }

  static String excerpt(String text) {
    String line = oneLine(text);
    return line.codePointCount(0, line.length()) <= EXCERPT_LENGTH
        ? line
        : line.substring(0, line.offsetByCodePoints(0, EXCERPT_LENGTH)) + "…";
  }

  Row source() {
    return row;
  }

  List<String> rejections() {
    return rejections;
  }

  List<String> guesses() {
    return guesses;
  }
}
