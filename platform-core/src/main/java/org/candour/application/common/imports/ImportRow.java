package org.candour.application.common.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.domain.form.TextInput;

/**
 * A row as a target's parser sees it: by target column, with a place for rejections and guesses.
 */
public final class ImportRow {
  /** Ends the remark about a cell that is not imported. */
  public static final String CELL_LEFT_OUT = " Only this cell is left out.";

  /** Ends the reason for leaving out a row with a value that is not matched. */
  public static final String MATCH_IT = " Select what it means under “Match the values”.";

  /** What people type in a cell that has no value. */
  private static final Set<String> DASHES = Set.of("-", "–", "—", "--");

  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");

  private static final int EXCERPT_LENGTH = 60;

  private final Row row;
  private final int sheet;
  private final String sheetName;
  private final SheetLayout layout;
  private final List<ImportColumn> columns;
  private final ValueMatcher values;
  private final Set<Integer> discarded = new HashSet<>();
  private final List<String> rejections = new ArrayList<>();
  private final List<String> endings = new ArrayList<>();
  private final List<String> doubts = new ArrayList<>();
  private final List<String> guesses = new ArrayList<>();

  ImportRow(
      Row row,
      int sheet,
      String sheetName,
      SheetLayout layout,
      List<ImportColumn> columns,
      ValueMatcher values) {
    this.columns = columns;
    this.row = row;
    this.sheet = sheet;
    this.sheetName = sheetName;
    this.layout = layout;
    this.values = values;
  }

  public String sheetName() {
    return sheetName;
  }

  /** Returns the row's number, as a spreadsheet shows it. */
  public int number() {
    return row.number();
  }

  /** Returns whether the sheet has a column that is matched to a target column. */
  public boolean has(String column) {
    return layout.targets().containsValue(column);
  }

  /** Returns the only target column in which the row has text, if the sheet has others. */
  public Optional<String> onlyColumn() {
    List<String> filled =
        layout.targets().values().stream().distinct().filter(id -> !text(id).isEmpty()).toList();
    return filled.size() == 1 && layout.targets().size() > 1
        ? Optional.of(filled.get(0))
        : Optional.empty();
  }

  /** Returns the cell for a target column, which is empty if the sheet has no such column. */
  public Cell cell(String column) {
    return layout.positionsOf(column).stream().findFirst().map(this::cellAt).orElse(Cell.EMPTY);
  }

  private Cell cellAt(int position) {
    return discarded.contains(position) ? Cell.EMPTY : row.cell(position);
  }

  /** Returns a column's cell as it was written, even if it is discarded. */
  public Optional<HeadedText> headed(String column) {
    return layout.positionsOf(column).stream().findFirst().map(this::headedAt);
  }

  Optional<HeadedText> unmatched(ImportColumn column) {
    return unmatchedPosition(column).map(this::headedAt);
  }

  private HeadedText headedAt(int position) {
    Cell cell = row.cell(position);
    return new HeadedText(
        layout.heading(position),
        oneLine(text(cell)) + (cell.struck() && !cell.isBlank() ? " (struck through)" : ""));
  }

  /** Returns the displayed text. Where columns are combined, later ones follow their headings. */
  public String text(String column) {
    List<Integer> positions = layout.positionsOf(column);
    if (positions.size() < 2) {
      return positions.isEmpty() ? "" : text(cellAt(positions.get(0)));
    }
    return positions.stream()
        .filter(position -> !text(cellAt(position)).isEmpty())
        .map(
            position ->
                position.equals(positions.get(0)) || layout.heading(position).isEmpty()
                    ? text(cellAt(position))
                    : layout.heading(position) + ": " + text(cellAt(position)))
        .collect(Collectors.joining("\n"));
  }

  /** Returns the text of each of the columns that are combined, without their headings. */
  public List<String> texts(String column) {
    return layout.positionsOf(column).stream().map(position -> text(cellAt(position))).toList();
  }

  static String text(Cell cell) {
    String text = TextInput.strip(TextInput.multiline(cell.text()));
    return DASHES.contains(text) ? "" : text;
  }

  /** Returns the text with each run of spaces and line breaks replaced by one space. */
  public String line(String column) {
    return has(column) ? oneLine(text(column)) : "";
  }

  /** Returns the line under the heading that best fits a column, among those not imported. */
  public String unmatchedLine(ImportColumn column) {
    return unmatchedPosition(column).map(position -> oneLine(text(cellAt(position)))).orElse("");
  }

  private Optional<Integer> unmatchedPosition(ImportColumn column) {
    ToIntFunction<Integer> rank =
        position -> column.rank(ImportColumn.normalise(layout.heading(position)));
    return IntStream.range(0, layout.headings().size())
        .boxed()
        .filter(
            position -> !layout.targets().containsKey(position) && rank.applyAsInt(position) >= 0)
        .min(Comparator.comparingInt(rank));
  }

  static String oneLine(String text) {
    return SPACES.matcher(text).replaceAll(" ");
  }

  /** Returns the id of the value that the text in a column with fixed values maps to. */
  public Optional<String> value(String column) {
    return value(column, line(column), "");
  }

  /**
   * Returns the id matched to any text, such as one of several in a cell.
   *
   * @param suggestion the id to use if the user has not chosen one; may be empty
   */
  public Optional<String> value(String column, String text, String suggestion) {
    return values.match(column, text, 0, "", suggestion);
  }

  /**
   * Like {@link #value(String, String, String)}, for a text or colour that can mean something
   * different in each sheet.
   */
  public Optional<String> valueInSheet(String column, String text, String suggestion) {
    return values.match(column, text, sheet, sheetName, suggestion);
  }

  /**
   * Returns the id that a text maps to under its heading. The row is left out until there is one.
   */
  public Optional<String> meaning(String column, HeadedText cell, String suggestion) {
    return values
        .match(
            column,
            cell,
            number(),
            cell.text().isEmpty() ? layout.letteredHeadings() : List.of(),
            suggestion)
        .or(() -> reject("“" + cell.shown() + "” is not understood." + MATCH_IT));
  }

  /** Reports a cell that cannot be used. Its row is left out only if the column is required. */
  public void discard(String column, String reason) {
    if (columns.stream().anyMatch(each -> each.required() && each.id().equals(column))) {
      reject(column, reason);
    } else {
      guess(column, reason + CELL_LEFT_OUT);
    }
  }

  /** Empties the cells that show an error, except where the user can match it to a value. */
  void discardErrors() {
    layout
        .targets()
        .forEach(
            (position, id) -> {
              if (row.cell(position).isError()
                  && columns.stream()
                      .anyMatch(each -> each.id().equals(id) && each.values().isEmpty())) {
                discarded.add(position);
                note(
                    "Column "
                        + Sheet.columnLetter(position)
                        + ": The formula has no result."
                        + CELL_LEFT_OUT);
              }
            });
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

  /** Leaves the row out because the list says that it is not current. */
  void rejectAsEnded(String column, String reason) {
    reject(column, reason);
    endings.add(prefix(column) + reason);
  }

  /** Whether it is left out only because the list says that it is not current. */
  public boolean hasEnded() {
    return !endings.isEmpty() && endings.containsAll(rejections);
  }

  /** Takes a row that {@linkplain #hasEnded has ended} after all, and notes what the list says. */
  public void takeAsEnded() {
    rejections.removeAll(endings);
    guesses.addAll(endings);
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

  /** Returns the start of a text, on one line. */
  public static String excerpt(String text) {
    String line = oneLine(text);
    return line.codePointCount(0, line.length()) <= EXCERPT_LENGTH
        ? line
        : line.substring(0, line.offsetByCodePoints(0, EXCERPT_LENGTH)) + "…";
  }

  Row source() {
    return row;
  }

  List<String> rejections() {
    return rejections.stream().distinct().toList();
  }

  List<String> guesses() {
    return guesses.stream().distinct().toList();
  }

  /** Adds a phrase to the {@link LeaverSigns}. */
  void doubt(String phrase) {
    doubts.add(phrase);
  }

  List<String> doubts() {
    return List.copyOf(doubts);
  }
}
