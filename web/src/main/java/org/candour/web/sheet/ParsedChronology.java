package org.candour.web.sheet;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.TextInput;
import org.candour.web.form.DateInput;

/**
 * A chronology parsed from a file, for the user to preview before it is accepted.
 *
 * @param columns how the file's columns were mapped
 * @param others the headings of ignored columns
 * @param errors cell errors; if there are any, nothing is imported
 */
public record ParsedChronology(
    String sheet,
    List<Map<String, Value>> entries,
    List<Column> columns,
    List<String> others,
    List<CellError> errors) {
  public ParsedChronology {
    entries = List.copyOf(entries);
    columns = List.copyOf(columns);
    others = List.copyOf(others);
    errors = List.copyOf(errors);
  }

  private static final Map<String, Value> YES_OR_NO =
      Map.of(
          "yes",
          new Value.YesNo(true),
          "y",
          new Value.YesNo(true),
          "true",
          new Value.YesNo(true),
          "no",
          new Value.YesNo(false),
          "n",
          new Value.YesNo(false),
          "false",
          new Value.YesNo(false),
          "not known",
          new Value.NotKnown(),
          "unknown",
          new Value.NotKnown(),
          "n/a",
          new Value.NotKnown());

  /** Spreadsheet formula error values. */
  private static final Pattern NO_RESULT =
      Pattern.compile("#(N/A|REF!|VALUE!|NAME\\?|DIV/0!|NUM!|NULL!)");

  /**
   * Matches text meant as a clock time. Other text, such as “after school”, is also a valid time.
   */
  private static final Pattern CLOCK =
      Pattern.compile("(\\d{1,2})[:.](\\d{2})(:\\d{2})? ?([ap]m|h|hrs)?", Pattern.CASE_INSENSITIVE);

  /** A file column, by spreadsheet letter and heading, and the name of the column it maps to. */
  public record Column(String letter, String heading, String name) {}

  /** A validation error in one cell, with its remedy. */
  public record CellError(String cell, String says) {}

  /** Parses the table with the most matching columns. */
  public static ParsedChronology of(List<SheetTable> tables, Field asked, LocalDate today)
      throws UnreadableSpreadsheetException {
    record Found(SheetTable table, SheetColumnMapping headings) {}
    Found best =
        tables.stream()
            .flatMap(
                table ->
                    SheetColumnMapping.find(table.rows(), asked.parts())
                        .map(sheetColumnMapping -> new Found(table, sheetColumnMapping))
                        .stream())
            .max(Comparator.comparing(found -> found.headings().columns().size()))
            .orElseThrow(() -> new UnreadableSpreadsheetException(noHeadings(asked)));
    if (!best.headings().has(Chronology.DAY) || !best.headings().has(Chronology.EVENT)) {
      throw new UnreadableSpreadsheetException(noHeadings(asked));
    }
    return new TableParser(best.table(), best.headings(), asked, today).parse();
  }

  private static String noHeadings(Field asked) {
    List<String> needed =
        asked.parts().stream()
            .filter(GroupSubfield::needed)
            .map(part -> part.field().label())
            .toList();
    return "There is no row with the headings “"
        + String.join("” and “", needed)
        + "” in this file. Add them above your columns, or copy your entries into the template";
  }

  private record TableParser(
      SheetTable table,
      SheetColumnMapping headings,
      Field asked,
      LocalDate today,
      List<Map<String, Value>> entries,
      List<CellError> errors) {
    TableParser(SheetTable table, SheetColumnMapping headings, Field asked, LocalDate today) {
      this(table, headings, asked, today, new ArrayList<>(), new ArrayList<>());
    }

    ParsedChronology parse() throws UnreadableSpreadsheetException {
      List<SheetTable.Row> rows = table.rows();
      SheetTable.Row head = rows.get(headings.at());
      for (SheetTable.Row row : rows.subList(headings.at() + 1, rows.size())) {
        if (isEntry(row, head)) {
          entries.add(entry(row));
        }
      }
      if (entries.size() > Chronology.MOST || isTruncated(rows, head)) {
        throw new UnreadableSpreadsheetException(
            String.format(
                Locale.UK,
                "There are more than %,d entries in this file. Leave out those that are not about"
                    + " the period under review",
                Chronology.MOST));
      }
      if (entries.isEmpty()) {
        throw new UnreadableSpreadsheetException("This file has no entries below the headings");
      }
      return new ParsedChronology(
          table.name(),
          Chronology.sorted(entries).rows(),
          headings.columns().entrySet().stream()
              .sorted(Map.Entry.comparingByKey())
              .map(
                  column ->
                      new Column(
                          SheetTable.column(column.getKey()),
                          head.cell(column.getKey()).strip(),
                          column.getValue().field().label()))
              .toList(),
          headings.others(),
          errors);
    }

    /**
     * Excludes header rows repeated on each page and rows that have values only in unmapped
     * columns.
     */
    private boolean isEntry(SheetTable.Row row, SheetTable.Row head) {
      return !row.cells().equals(head.cells())
          && headings.columns().keySet().stream()
              .map(column -> TextInput.strip(row.cell(column)))
              .anyMatch(cell -> !cell.isEmpty() && !NO_RESULT.matcher(cell).matches());
    }

    /**
     * Returns whether reading hit the row limit while there were still entries, so that more may
     * follow.
     */
    private boolean isTruncated(List<SheetTable.Row> rows, SheetTable.Row head) {
      return rows.size() >= SpreadsheetReader.MAX_ROWS
          && rows.subList(Chronology.MOST, rows.size()).stream()
              .anyMatch(row -> isEntry(row, head));
    }

    private Map<String, Value> entry(SheetTable.Row row) {
      Map<String, Value> entry = new LinkedHashMap<>();
      String beside = "";
      for (Map.Entry<Integer, GroupSubfield> column : headings.columns().entrySet()) {
        String typed = TextInput.strip(row.cell(column.getKey()));
        Field field = column.getValue().field();
        Optional<Value> value;
        if (NO_RESULT.matcher(typed).matches()) {
          addError(
              row,
              column.getKey(),
              "The formula in this cell has no result. Type what it should say, or open the file in"
                  + " your spreadsheet program and save it there");
          continue;
        }
        if (field.kind() == FieldKind.DAY) {
          ParsedCellDate day = ParsedCellDate.parse(typed, today);
          beside = day.beside();
          value = day.value();
          if (!day.errors().isEmpty()) {
            addError(row, column.getKey(), day.errors());
            continue;
          }
        } else if (field.kind() == FieldKind.YES_NO) {
          value = Optional.ofNullable(YES_OR_NO.get(typed.toLowerCase(Locale.UK)));
          if (value.isEmpty() && !typed.isEmpty()) {
            addError(
                row,
                column.getKey(),
                "Enter yes, no or not known for “" + field.label() + "”, or leave it blank");
          }
        } else {
          value = text(field, typed);
        }
        value
            .flatMap(otherValue -> validateDateOrTime(field, otherValue))
            .ifPresent(why -> addError(row, column.getKey(), why));
        value.ifPresent(otherValue -> entry.put(field.id(), otherValue));
        if (value.isEmpty() && column.getValue().needed()) {
          addError(
              row,
              column.getKey(),
              "“" + field.label() + "” is empty. Fill it in, or write “not known”");
        }
        value
            .flatMap(field::validate)
            .ifPresent(
                reason ->
                    addError(
                        row,
                        column.getKey(),
                        reason.says().replaceFirst("\\.$", "") + ". Make it shorter"));
      }
      if (!beside.isEmpty()) {
        addDateQualifier(beside, entry);
      }
      return entry;
    }

    /**
     * Rejects future dates and invalid times, because a typo would misplace the entry in the merged
     * chronology.
     */
    private Optional<String> validateDateOrTime(Field field, Value value) {
      String quoted = "“" + value.words() + "”";
      if (value.knownDay().filter(day -> day.first().isAfter(today)).isPresent()) {
        return Optional.of(quoted + " is in the future. Write the date on which it happened");
      }
      Matcher clock = CLOCK.matcher(field.id().equals(Chronology.TIME) ? value.words() : "");
      return clock.matches()
              && (Integer.parseInt(clock.group(1)) > 23 || Integer.parseInt(clock.group(2)) > 59)
          ? Optional.of(quoted + " is not a real time. Write a time from 00:00 to 23:59")
          : Optional.empty();
    }

    /**
     * Moves a time or qualifier found in the date cell to the time column. If that column is
     * missing or filled, prefixes it to the event text so that no input is lost.
     */
    private void addDateQualifier(String beside, Map<String, Value> entry) {
      Optional<Field> times =
          asked.parts().stream()
              .map(GroupSubfield::field)
              .filter(field -> field.id().equals(Chronology.TIME) && !entry.containsKey(field.id()))
              .findFirst();
      if (times.isPresent()) {
        text(times.get(), beside).ifPresent(time -> entry.put(Chronology.TIME, time));
      } else {
        entry.computeIfPresent(
            Chronology.EVENT, (id, event) -> new Value.Text(beside + ": " + event.words()));
      }
    }

    private static Optional<Value> text(Field field, String typed) {
      if (typed.isEmpty()) {
        return Optional.empty();
      }
      if (typed.equalsIgnoreCase("not known")) {
        return Optional.of(new Value.NotKnown());
      }
      String normalised =
          field.kind() == FieldKind.TEXT ? typed.replaceAll("[\\s\\u00a0]+", " ") : typed;
      return Optional.of(
          new Value.Text(
              field.id().equals(Chronology.TIME)
                  ? DateInput.parseTime(normalised).map(Object::toString).orElse(normalised)
                  : normalised));
    }

    private void addError(SheetTable.Row row, int column, String says) {
      errors.add(new CellError(SheetTable.column(column) + row.number(), says));
    }
  }
}
