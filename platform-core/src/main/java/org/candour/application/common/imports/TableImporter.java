package org.candour.application.common.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportChoices.SheetChoice;
import org.candour.application.common.imports.ImportPreview.RowMessage;
import org.candour.application.common.imports.ImportPreview.SheetMatch;
import org.candour.application.common.imports.ImportPreview.Taken;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableFile;
import org.candour.domain.rule.Plural;

/** Works out what importing a file would do, accounting for every row. It saves nothing. */
public final class TableImporter<T> {
  private static final String HIDDEN = "Hidden or filtered out in the file.";
  private static final String STRUCK = "Struck through in the file.";

  private final ImportTarget<T> target;
  private final List<ImportColumn> columns;
  private final ImportChoices choices;
  private final RememberedChoices remembered;
  private final ImportTarget.RowParser<T> parser;
  private final ValueMatcher values;
  private final List<SheetMatch> sheets = new ArrayList<>();
  private final List<Taken<T>> taken = new ArrayList<>();
  private final List<RowMessage> leftOut = new ArrayList<>();
  private final List<RowMessage> guesses = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final List<LeaverSigns> signs = new ArrayList<>();

  private TableImporter(
      ImportTarget<T> target, ImportChoices choices, RememberedChoices remembered) {
    this.target = target;
    this.columns = target.columns();
    this.choices = choices;
    this.remembered = remembered;
    this.parser = target.parser(choices.options());
    this.values = new ValueMatcher(columns, choices, remembered);
  }

  /** Previews a file without regard to earlier imports. */
  public static <T> ImportPreview<T> preview(
      TableFile file, ImportTarget<T> target, ImportChoices choices) {
    return preview(file, target, choices, new RememberedChoices(Map.of()));
  }

  static <T> ImportPreview<T> preview(
      TableFile file, ImportTarget<T> target, ImportChoices choices, RememberedChoices remembered) {
    return new TableImporter<>(target, choices, remembered).preview(file);
  }

  private ImportPreview<T> preview(TableFile file) {
    for (int i = 0; i < file.sheets().size(); i++) {
      Sheet sheet = file.sheets().get(i);
      if (!sheet.rows().isEmpty() || sheet.truncated()) {
        readSheet(i + 1, sheet);
      }
    }
    if (sheets.stream().noneMatch(SheetMatch::included)) {
      problems.add(
          "Select a sheet to import, and match its columns to "
              + labels(columns.stream().filter(ImportColumn::required).toList())
              + ".");
    }
    parser.problem(taken.stream().map(Taken::parsed).toList()).ifPresent(problems::add);
    boolean hiddenRows =
        file.sheets().stream().flatMap(sheet -> sheet.rows().stream()).anyMatch(Row::hidden);
    return new ImportPreview<>(
        columns,
        Stream.concat(
                hiddenRows ? Stream.of(ImportOption.HIDDEN_ROWS) : Stream.empty(),
                target.options().stream())
            .toList(),
        choices.options(),
        sheets,
        values.matches(),
        target.headings(),
        taken,
        leftOut,
        guesses,
        notes(file),
        problems,
        leaverSigns(file));
  }

  private List<String> notes(TableFile file) {
    return Stream.concat(
            file.notes().stream(),
            choices.unknownColumns(columns).stream()
                .map(
                    id ->
                        "This import has no column called “"
                            + id
                            + "”, so its matches are ignored."))
        .toList();
  }

  private List<String> leaverSigns(TableFile file) {
    if (signs.isEmpty()) {
      return List.of();
    }
    boolean several = sheets.size() > 1;
    List<String> all = new ArrayList<>();
    for (SheetMatch sheet : sheets) {
      if (!target.templateSheets().contains(sheet.name())
          && (several || !RememberedChoices.UNNAMED_SHEET.matcher(sheet.name()).matches())) {
        all.add(
            "The sheet “"
                + sheet.name()
                + (sheet.included()
                    ? "” is read as a list of current people."
                    : "” is not imported."));
      }
    }
    for (LeaverSigns found : signs) {
      found
          .describe()
          .forEach(sign -> all.add(several ? "“" + found.sheet().name() + "”: " + sign : sign));
    }
    all.addAll(file.notes());
    return all;
  }

  private void readSheet(int number, Sheet sheet) {
    SheetChoice choice = choices.sheets().getOrDefault(number, SheetChoice.NONE);
    SheetLayout layout = SheetLayout.of(sheet, columns, choice, remembered);
    List<ImportColumn> missing = layout.missing(columns);
    boolean included =
        choice
            .included()
            .orElseGet(
                () ->
                    !sheet.hidden()
                        && missing.isEmpty()
                        && remembered.included(number, layout.letteredHeadings()).orElse(true));
    List<String> notes = new ArrayList<>(sheet.notes());
    if (sheet.truncated()) {
      notes.add(String.format(Locale.UK, "Only its first %,d rows are read.", sheet.rows().size()));
    }
    sheets.add(
        new SheetMatch(
            number,
            sheet.name(),
            sheet.hidden(),
            included,
            sheet.rows().size(),
            layout.headingRow(),
            sheet.rows().stream().limit(SheetLayout.FIRST_ROWS).map(Row::number).toList(),
            layout.remembered(),
            layout.describe(sheet),
            notes));
    Optional<String> problem = included ? problemWith(sheet, layout) : Optional.empty();
    problem.ifPresent(problems::add);
    if (included && problem.isEmpty()) {
      readRows(number, sheet, layout);
    } else {
      String reason = problem.orElseGet(() -> whyNotIncluded(sheet, missing));
      sheet.rows().forEach(row -> leftOut.add(new RowMessage(sheet.name(), row.number(), reason)));
    }
  }

  private static String whyNotIncluded(Sheet sheet, List<ImportColumn> missing) {
    if (sheet.hidden()) {
      return "The sheet is hidden.";
    }
    return missing.isEmpty()
        ? "The sheet is not selected."
        : "The sheet has no column matched to " + labels(missing) + ".";
  }

  private Optional<String> problemWith(Sheet sheet, SheetLayout layout) {
    String name = "“" + sheet.name() + "”";
    if (sheet.truncated()) {
      return Optional.of(
          name + " is too long to read to the end. Copy the rows you need into a new file.");
    }
    if (!layout.missing(columns).isEmpty()) {
      return Optional.of(
          "In " + name + ", match a column to " + labels(layout.missing(columns)) + ".");
    }
    return columns.stream()
        .filter(column -> !column.combinable() && layout.positionsOf(column.id()).size() > 1)
        .findFirst()
        .map(column -> "In " + name + ", match only one column to “" + column.label() + "”.");
  }

  private static String labels(List<ImportColumn> columns) {
    return columns.stream()
        .map(column -> "“" + column.label() + "”")
        .collect(Collectors.joining(" and "));
  }

  private void readRows(int number, Sheet sheet, SheetLayout layout) {
    int first = leftOut.size();
    int firstTaken = taken.size();
    List<ImportRow> rows = new ArrayList<>();
    for (Row row : sheet.rows()) {
      whyNotData(row, layout)
          .ifPresentOrElse(
              reason -> leaveOut(sheet, row, List.of(reason)),
              () -> rows.add(new ImportRow(row, number, sheet.name(), layout, columns, values)));
    }
    rows.forEach(ImportRow::discardErrors);
    parser.startSheet(rows);
    rows.forEach(row -> readRow(sheet, layout, row));
    leftOut.subList(first, leftOut.size()).sort(Comparator.comparingInt(RowMessage::row));
    Set<Integer> admitted =
        taken.stream()
            .skip(firstTaken)
            .filter(row -> target.grantsAccess(row.parsed()))
            .map(Taken::row)
            .collect(Collectors.toSet());
    boolean waiting =
        target.mayGrantAccess(choices.options())
            && values.matches().stream().anyMatch(match -> match.value().isEmpty());
    if (waiting || !admitted.isEmpty()) {
      signs.add(new LeaverSigns(sheet, layout, columns, admitted, rows));
    }
  }

  private void leaveOut(Sheet sheet, Row row, List<String> reasons) {
    List<String> sentences = new ArrayList<>(reasons);
    if (!reasons.contains(HIDDEN) && !reasons.contains(STRUCK)) {
      sentences.addAll(remarks(row));
    }
    leftOut.add(new RowMessage(sheet.name(), row.number(), String.join(" ", sentences)));
  }

  /** Returns what the file's reader said about a row and its cells. */
  private static List<String> remarks(Row row) {
    List<String> remarks = new ArrayList<>(row.notes());
    for (int position = 0; position < row.cells().size(); position++) {
      for (String remark : row.cell(position).remarks()) {
        remarks.add("Column " + Sheet.columnLetter(position) + ": " + remark);
      }
    }
    return remarks;
  }

  private Optional<String> whyNotData(Row row, SheetLayout layout) {
    if (row.number() <= layout.headingRow()) {
      return Optional.of(
          row.number() == layout.headingRow() ? "The headings." : "Above the headings.");
    }
    if (row.hidden() && !choices.options().contains(ImportOption.HIDDEN_ROWS.id())) {
      return Optional.of(HIDDEN);
    }
    List<Integer> filled =
        layout.targets().keySet().stream()
            .filter(position -> !ImportRow.text(row.cell(position)).isEmpty())
            .toList();
    if (filled.isEmpty()) {
      return Optional.of("Nothing in the columns that are imported.");
    }
    if (layout.targets().keySet().stream()
        .allMatch(
            at -> ImportRow.excerpt(ImportRow.text(row.cell(at))).equals(layout.heading(at)))) {
      return Optional.of("Repeats the headings.");
    }
    if (filled.stream().map(row::cell).allMatch(cell -> cell.struck() || cell.merged())
        && filled.stream().map(row::cell).anyMatch(Cell::struck)) {
      return Optional.of(STRUCK);
    }
    List<String> errors =
        columns.stream()
            .filter(ImportColumn::required)
            .flatMap(column -> layout.positionsOf(column.id()).stream().limit(1))
            .filter(at -> row.cell(at).isError())
            .map(Sheet::columnLetter)
            .toList();
    return errors.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Plural.choose(errors.size(), "Column ", "Columns ")
                + String.join(", ", errors)
                + ": The formula has no result. Type what it should say, or open the file in your"
                + " spreadsheet program and save it there.");
  }

  private void readRow(Sheet sheet, SheetLayout layout, ImportRow row) {
    int number = row.source().number();
    Optional<T> parsed = parser.parse(row);
    if (parsed.isEmpty() || row.isRejected()) {
      leaveOut(sheet, row.source(), row.rejections());
      return;
    }
    taken.add(new Taken<>(sheet.name(), number, parsed.get(), target.describe(parsed.get())));
    remarks(row.source()).forEach(row::note);
    noteCells(sheet, layout, row);
    row.guesses().forEach(guess -> guesses.add(new RowMessage(sheet.name(), number, guess)));
  }

  /** Names text that is struck through but taken, or that an unquoted comma pushed off the end. */
  private static void noteCells(Sheet sheet, SheetLayout layout, ImportRow row) {
    List<Cell> cells = row.source().cells();
    for (int position = 0; position < cells.size(); position++) {
      Cell cell = cells.get(position);
      boolean imported = layout.targets().containsKey(position);
      boolean stray =
          !imported
              && layout.headingRow() > 0
              && layout.heading(position).isEmpty()
              && !sheet.hiddenColumns().contains(position);
      if (!cell.isBlank() && (stray || (imported && cell.struck()))) {
        row.note(
            "Column "
                + Sheet.columnLetter(position)
                + ": "
                + ImportRow.quote(ImportRow.text(cell))
                + (stray
                    ? " is under no heading and is not imported."
                    : " is struck through in the file, but is imported."));
      }
    }
  }
}
