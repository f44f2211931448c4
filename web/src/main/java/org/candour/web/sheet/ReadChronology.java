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
import org.candour.criteria.Value;
import org.candour.form.Chronology;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.form.Part;
import org.candour.form.Typed;
import org.candour.web.form.Dated;

/**
 * A chronology parsed from a file, for the user to preview before it is accepted.
 *
 * @param columns how the file's columns were mapped
 * @param others the headings of ignored columns
 * @param wrong cell errors; if there are any, nothing is imported
 */
public record ReadChronology(
    String sheet,
    List<Map<String, Value>> entries,
    List<Column> columns,
    List<String> others,
    List<Wrong> wrong) {
  public ReadChronology {
    entries = List.copyOf(entries);
    columns = List.copyOf(columns);
    others = List.copyOf(others);
    wrong = List.copyOf(wrong);
  }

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
  public record Wrong(String cell, String says) {}

  /** Parses the table with the most matching columns. */
  public static ReadChronology of(List<SheetTable> tables, Field asked, LocalDate today)
      throws UnreadableList {
    record Found(SheetTable table, Headings headings) {}
    Found best =
        tables.stream()
            .flatMap(
                table ->
                    Headings.in(table.rows(), asked.parts())
                        .map(its -> new Found(table, its))
                        .stream())
            .max(Comparator.comparing(found -> found.headings().columns().size()))
            .orElseThrow(() -> new UnreadableList(noHeadings(asked)));
    if (!best.headings().has(Chronology.DAY) || !best.headings().has(Chronology.EVENT)) {
      throw new UnreadableList(noHeadings(asked));
    }
    return new Reading(best.table(), best.headings(), asked, today).all();
  }

  private static String noHeadings(Field asked) {
    List<String> needed =
        asked.parts().stream().filter(Part::needed).map(part -> part.field().label()).toList();
    return "There is no row with the headings “"
        + String.join("” and “", needed)
        + "” in this file. Write them above your columns, or copy your entries into the template";
  }

  private record Reading(
      SheetTable table,
      Headings headings,
      Field asked,
      LocalDate today,
      List<Map<String, Value>> entries,
      List<Wrong> wrong) {
    Reading(SheetTable table, Headings headings, Field asked, LocalDate today) {
      this(table, headings, asked, today, new ArrayList<>(), new ArrayList<>());
    }

    ReadChronology all() throws UnreadableList {
      List<SheetTable.Row> rows = table.rows();
      SheetTable.Row head = rows.get(headings.at());
      for (SheetTable.Row row : rows.subList(headings.at() + 1, rows.size())) {
        if (isEntry(row, head)) {
          entries.add(entry(row));
        }
      }
      if (entries.size() > Chronology.MOST || isCut(rows, head)) {
        throw new UnreadableList(
            String.format(
                Locale.UK,
                "There are more than %,d entries in this file. Leave out those that are not about"
                    + " the period under review",
                Chronology.MOST));
      }
      if (entries.isEmpty()) {
        throw new UnreadableList("There is nothing below the headings in this file");
      }
      return new ReadChronology(
          table.name(),
          Chronology.inOrder(entries).rows(),
          headings.columns().entrySet().stream()
              .sorted(Map.Entry.comparingByKey())
              .map(
                  one ->
                      new Column(
                          SheetTable.column(one.getKey()),
                          head.cell(one.getKey()).strip(),
                          one.getValue().field().label()))
              .toList(),
          headings.others(),
          wrong);
    }

    /**
     * Excludes header rows repeated on each page and rows that have values only in unmapped
     * columns.
     */
    private boolean isEntry(SheetTable.Row row, SheetTable.Row head) {
      return !row.cells().equals(head.cells())
          && headings.columns().keySet().stream()
              .map(column -> Typed.stripped(row.cell(column)))
              .anyMatch(cell -> !cell.isEmpty() && !NO_RESULT.matcher(cell).matches());
    }

    /**
     * Returns whether reading hit the row limit while there were still entries, so that more may
     * follow.
     */
    private boolean isCut(List<SheetTable.Row> rows, SheetTable.Row head) {
      return rows.size() >= SheetFile.MOST_ROWS
          && rows.subList(Chronology.MOST, rows.size()).stream()
              .anyMatch(row -> isEntry(row, head));
    }

    private Map<String, Value> entry(SheetTable.Row row) {
      Map<String, Value> entry = new LinkedHashMap<>();
      String beside = "";
      for (Map.Entry<Integer, Part> one : headings.columns().entrySet()) {
        String typed = Typed.stripped(row.cell(one.getKey()));
        Field field = one.getValue().field();
        Optional<Value> value;
        if (NO_RESULT.matcher(typed).matches()) {
          say(
              row,
              one.getKey(),
              "The formula in this cell has no result. Type what it should say, or open the file in"
                  + " your spreadsheet program and save it there");
          continue;
        }
        if (field.kind() == FieldKind.DAY) {
          TypedDay day = TypedDay.read(typed, today);
          beside = day.beside();
          value = day.value();
          if (!day.wrong().isEmpty()) {
            say(row, one.getKey(), day.wrong());
            continue;
          }
        } else {
          value = text(field, typed);
        }
        value.flatMap(its -> cannotBe(field, its)).ifPresent(why -> say(row, one.getKey(), why));
        value.ifPresent(its -> entry.put(field.id(), its));
        if (value.isEmpty() && one.getValue().needed()) {
          say(
              row,
              one.getKey(),
              "“" + field.label() + "” is empty. Fill it in, or write “not known”");
        }
        value
            .flatMap(field::wrongWith)
            .ifPresent(
                why ->
                    say(
                        row,
                        one.getKey(),
                        why.says().replaceFirst("\\.$", "") + ". Make it shorter"));
      }
      if (!beside.isEmpty()) {
        besideTheDay(beside, entry);
      }
      return entry;
    }

    /**
     * Rejects future dates and invalid times, because a typo would misplace the entry in the merged
     * chronology.
     */
    private Optional<String> cannotBe(Field field, Value value) {
      String said = "“" + value.words() + "”";
      if (value.knownDay().filter(day -> day.first().isAfter(today)).isPresent()) {
        return Optional.of(said + " is in the future. Write the date on which it happened");
      }
      Matcher clock = CLOCK.matcher(field.id().equals(Chronology.TIME) ? value.words() : "");
      return clock.matches()
              && (Integer.parseInt(clock.group(1)) > 23 || Integer.parseInt(clock.group(2)) > 59)
          ? Optional.of(said + " is not a real time. Write a time from 00:00 to 23:59")
          : Optional.empty();
    }

    /**
     * Moves a time or qualifier found in the date cell to the time column. If that column is
     * missing or filled, prefixes it to the event text so that no input is lost.
     */
    private void besideTheDay(String beside, Map<String, Value> entry) {
      Optional<Field> times =
          asked.parts().stream()
              .map(Part::field)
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
      String one = field.kind() == FieldKind.TEXT ? typed.replaceAll("[\\s\\u00a0]+", " ") : typed;
      return Optional.of(
          new Value.Text(
              field.id().equals(Chronology.TIME)
                  ? Dated.clock(one).map(Object::toString).orElse(one)
                  : one));
    }

    private void say(SheetTable.Row row, int column, String says) {
      wrong.add(new Wrong(SheetTable.column(column) + row.number(), says));
    }
  }
}
