package org.candour.application.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.imports.TableImporter;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableFile;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.engine.family.SeenSubjects;

/**
 * The chronology tables of a Word form, which go through the chronology import with the user's
 * corrections.
 */
public record WrittenChronology(
    Field field, List<Sheet> tables, LocalDate today, SeenSubjects subjects) {
  private static final Pattern COLUMN = Pattern.compile("Column ([A-Z]+): ");

  /**
   * One row of the chronology.
   *
   * @param id its table and row, such as {@code 1-4}
   * @param cells what is written, by column id
   * @param entry empty if the row could not be read
   * @param doubtful the ids of the columns that could not be read, or needed interpreting
   * @param message what is wrong, or how it was interpreted
   * @param repeated whether an earlier row is the same
   */
  public record Event(
      String id,
      Map<String, String> cells,
      Optional<ChronologyTarget.Entry> entry,
      Set<String> doubtful,
      String message,
      boolean repeated) {

    public boolean needsCorrecting() {
      return entry.isEmpty() && !doubtful.isEmpty();
    }

    /** False for a row that its author did not mean as an event, such as one struck through. */
    public boolean canAdd() {
      return entry.isPresent() || needsCorrecting();
    }

    /** Whether it is added unless the user says otherwise. */
    public boolean isSuggested() {
      return canAdd() && !repeated;
    }

    /** Returns the key under which a cell is corrected. */
    public String key(String column) {
      return id + "-" + column;
    }
  }

  /** Whether a table has the headings of a chronology. */
  static boolean isOne(Field field, Sheet table, LocalDate today) {
    return new WrittenChronology(field, List.of(), today, SeenSubjects.NONE)
        .layout(table)
        .included();
  }

  public List<Event> events() {
    return events(Map.of());
  }

  /** Reads every row, with some cells replaced. */
  public List<Event> events(Map<String, String> corrections) {
    List<Event> events = new ArrayList<>();
    Set<ChronologyTarget.Entry> seen = new HashSet<>();
    for (int i = 0; i < tables.size(); i++) {
      String prefix = (i + 1) + "-";
      ImportPreview.SheetMatch layout = layout(tables.get(i));
      Map<String, String> targets = targets(layout);
      Sheet table =
          corrected(
              tables.get(i), layout, key -> Optional.ofNullable(corrections.get(prefix + key)));
      ImportPreview<ChronologyTarget.Entry> preview = preview(table);
      Map<Integer, ChronologyTarget.Entry> taken =
          preview.taken().stream()
              .collect(Collectors.toMap(ImportPreview.Taken::row, ImportPreview.Taken::parsed));
      Map<Integer, String> messages = messages(preview);
      for (Row row : table.rows()) {
        if (row.number() > layout.headingRow()) {
          String message = messages.getOrDefault(row.number(), "");
          // The user can correct a cell here, so none is left out.
          Optional<ChronologyTarget.Entry> entry =
              Optional.ofNullable(taken.get(row.number()))
                  .filter(read -> !message.contains(ImportRow.CELL_LEFT_OUT));
          events.add(
              new Event(
                  prefix + row.number(),
                  cells(row, targets),
                  entry,
                  COLUMN
                      .matcher(message)
                      .results()
                      .flatMap(column -> Stream.ofNullable(targets.get(column.group(1))))
                      .collect(Collectors.toSet()),
                  COLUMN
                      .matcher(message)
                      .replaceAll("")
                      .replace(ImportRow.CELL_LEFT_OUT, "")
                      .replace(ChronologyRowParser.CHANGE_ORDER, " Write the month in words."),
                  entry.isPresent() && !seen.add(entry.get())));
        }
      }
    }
    return events;
  }

  /**
   * Returns those of the events that could be read as the answer to the question, if there are any.
   */
  public Map<String, Value> answer(List<Event> events) {
    List<ChronologyTarget.Entry> entries =
        events.stream().flatMap(event -> event.entry().stream()).toList();
    return entries.isEmpty() ? Map.of() : Map.of(field.id(), target().with(entries, Set.of()));
  }

  /** Returns the text above the headings, and in columns that the policy does not have. */
  List<String> unplaced() {
    List<String> texts = new ArrayList<>();
    for (Sheet table : tables) {
      ImportPreview.SheetMatch layout = layout(table);
      Map<String, String> targets = targets(layout);
      for (Row row : table.rows()) {
        for (int i = 0; i < row.cells().size() && row.number() != layout.headingRow(); i++) {
          if (!row.cell(i).isBlank()
              && (row.number() < layout.headingRow()
                  || !targets.containsKey(Sheet.columnLetter(i)))) {
            texts.add(field.label() + ", row " + row.number() + ": " + row.cell(i).text());
          }
        }
      }
    }
    return texts;
  }

  /** Of the notes on rows that were read, only those about a cell apply here. */
  private static Map<Integer, String> messages(ImportPreview<?> preview) {
    return Stream.concat(
            preview.leftOut().stream(),
            preview.guesses().stream().filter(guess -> COLUMN.matcher(guess.message()).lookingAt()))
        .collect(
            Collectors.groupingBy(
                ImportPreview.RowMessage::row,
                Collectors.mapping(ImportPreview.RowMessage::message, Collectors.joining(" "))));
  }

  private static Map<String, String> cells(Row row, Map<String, String> targets) {
    Map<String, String> cells = new HashMap<>();
    for (int i = 0; i < row.cells().size(); i++) {
      String column = targets.get(Sheet.columnLetter(i));
      if (column != null) {
        cells.put(column, row.cell(i).text());
      }
    }
    return cells;
  }

  private static Sheet corrected(
      Sheet table, ImportPreview.SheetMatch layout, Function<String, Optional<String>> correction) {
    Map<String, String> targets = targets(layout);
    int width = table.width();
    List<Row> rows = new ArrayList<>();
    for (Row row : table.rows()) {
      List<Cell> cells =
          IntStream.range(0, width)
              .mapToObj(
                  i ->
                      correction
                          .apply(row.number() + "-" + targets.get(Sheet.columnLetter(i)))
                          .map(Cell::of)
                          .orElse(row.cell(i)))
              .toList();
      rows.add(
          row.number() > layout.headingRow()
              ? new Row(row.number(), cells, row.hidden(), row.notes())
              : row);
    }
    return new Sheet(
        table.name(),
        table.hidden(),
        rows,
        table.hiddenColumns(),
        table.truncated(),
        table.notes());
  }

  /** Returns the id of each column that is read, by its letter. */
  private static Map<String, String> targets(ImportPreview.SheetMatch layout) {
    return layout.columns().stream()
        .filter(column -> !column.target().isEmpty())
        .collect(
            Collectors.toMap(ImportPreview.ColumnMatch::letter, ImportPreview.ColumnMatch::target));
  }

  private ImportPreview.SheetMatch layout(Sheet table) {
    return preview(table).sheets().get(0);
  }

  private ImportPreview<ChronologyTarget.Entry> preview(Sheet table) {
    return TableImporter.preview(
        new TableFile(List.of(table), 0, List.of()), target(), ImportChoices.NONE);
  }

  private ChronologyTarget target() {
    return new ChronologyTarget(field, List.of(), today, subjects);
  }
}
