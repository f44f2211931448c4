package org.candour.application.reporting.history;

import static org.candour.application.common.imports.ImportRow.quote;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.imports.CellDate;
import org.candour.application.common.imports.CellDateParser;
import org.candour.application.common.imports.CellDateParser.Order;
import org.candour.application.common.imports.HeadedText;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportRow;
import org.candour.domain.learning.Themes;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.PartialDate;

/** Reads the cells of one row of history. Words that it cannot use are kept for the notes. */
final class HistoryCells {
  private static final int EARLIEST_YEAR = 1980;
  private static final int MAX_YEARS_AHEAD = 20;
  private static final int MAX_NOTES = 20_000;
  private static final int MAX_SHEET_NAME = 60;

  /** The columns in which a range of dates means its end. */
  private static final Set<String> ENDINGS =
      Set.of(HistoryColumns.DUE, HistoryColumns.DONE, HistoryColumns.ENDED);

  private static final Pattern NO_END =
      Pattern.compile("(?i)(from|since|after)\\b.*|.*\\b(onwards?|ongoing|present|to date)");

  private final ImportRow row;
  private final Context context;
  private final List<String> kept = new ArrayList<>();
  private final Set<String> approximate = new HashSet<>();

  /**
   * What is the same for every row of a sheet.
   *
   * @param orders the orders of day and month that the sheet's dates show
   * @param shortNames the results of {@link #byShortName} so far, because most rows repeat a text
   */
  record Context(
      List<ImportColumn> columns,
      CellDateParser dates,
      Set<Order> orders,
      Map<List<String>, String> shortNames) {
    private static final List<String> DATES =
        List.of(
            HistoryColumns.RECEIVED,
            HistoryColumns.DECIDED,
            HistoryColumns.REPORTED,
            HistoryColumns.SIGNED_OFF,
            HistoryColumns.PUBLISHED,
            HistoryColumns.ENDED,
            HistoryColumns.DUE,
            HistoryColumns.DONE,
            HistoryColumns.CHECKED);

    Context(List<ImportColumn> columns, CellDateParser dates) {
      this(columns, dates, Set.of(), new HashMap<>());
    }

    Context forSheet(List<ImportRow> rows) {
      return new Context(
          columns,
          dates,
          rows.stream()
              .flatMap(
                  row -> DATES.stream().map(column -> CellDateParser.order(dateText(row, column))))
              .collect(Collectors.toSet()),
          shortNames);
    }

    ImportColumn column(String id) {
      return columns.stream().filter(column -> column.id().equals(id)).findFirst().orElseThrow();
    }
  }

  HistoryCells(ImportRow row, Context context) {
    this.row = row;
    this.context = context;
  }

  ImportRow row() {
    return row;
  }

  String source() {
    String sheet = row.sheetName();
    return (sheet.length() > MAX_SHEET_NAME ? ImportRow.excerpt(sheet) : sheet)
        + ", row "
        + row.number();
  }

  /** Returns a text that identifies the row, which is rejected if the text is too long. */
  String limited(String column, String text, int maximum) {
    tooLong(text, maximum).ifPresent(reason -> row.reject(column, reason + " Shorten it."));
    return text;
  }

  /** Returns a text that the row can do without or, if it is too long, what is already stored. */
  String limitedOr(String column, String text, int maximum, String stored) {
    Optional<String> problem = tooLong(text, maximum);
    problem.ifPresent(reason -> row.discard(column, reason));
    return problem.isPresent() ? stored : text;
  }

  private static Optional<String> tooLong(String text, int maximum) {
    return text.codePointCount(0, text.length()) > maximum
        ? Optional.of(String.format(Locale.UK, "This is longer than %,d characters.", maximum))
        : Optional.empty();
  }

  /** Reports a cell that cannot be used, and keeps its words for the notes. */
  <T> Optional<T> discard(String column, String reason) {
    row.discard(column, reason);
    keep(column, row.line(column));
    return Optional.empty();
  }

  /** Returns the words that stand in place of a date, such as "Ongoing". */
  Optional<HeadedText> wordsForDate(String column) {
    return row.headed(column)
        .filter(
            cell ->
                row.line(column).chars().anyMatch(Character::isLetter)
                    && parse(dateText(row, column), true)
                        .or(() -> firstLine(row.text(column), true))
                        .isEmpty());
  }

  /** Returns what the row says or, if the sheet has no such column, what is already stored. */
  <T> T orStored(String column, Supplier<T> read, T stored) {
    return row.has(column) ? read.get() : stored;
  }

  /** Keeps a cell's words for the notes. */
  void keep(String column, String text) {
    String line = context.column(column).label() + ": " + text;
    if (!text.isEmpty() && !kept.contains(line)) {
      kept.add(line);
    }
  }

  /** Returns the notes with the words that were kept. Call it after reading every other cell. */
  String notes(String stored) {
    List<String> lines = new ArrayList<>();
    String notes =
        orStored(
            HistoryColumns.NOTES, () -> row.text(HistoryColumns.NOTES), withoutRereadCells(stored));
    if (!notes.isEmpty()) {
      lines.add(notes);
    }
    kept.stream().filter(line -> !notes.contains(line)).forEach(lines::add);
    return limitedOr(HistoryColumns.NOTES, String.join("\n", lines), MAX_NOTES, stored);
  }

  private String withoutRereadCells(String stored) {
    return stored
        .lines()
        .filter(
            line ->
                context.columns().stream()
                    .noneMatch(
                        column -> row.has(column.id()) && line.startsWith(column.label() + ": ")))
        .collect(Collectors.joining("\n"));
  }

  /** Rejects the row because the user has not said what one of its values means. */
  void unmatched(String column, String text) {
    row.reject(
        column,
        text.isEmpty()
            ? "Select the "
                + context.column(column).label().toLowerCase(Locale.UK)
                + " under “Match the values”."
            : "Select what " + quote(text) + " means under “Match the values”.");
  }

  /** Returns the value that a cell maps to; empty if it is blank or maps to none. */
  Optional<String> choice(String column, String suggestion) {
    String text = row.line(column);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> value = row.value(column, text, suggestion);
    if (value.isEmpty()) {
      unmatched(column, text);
    } else if (!names(column, value.get(), text)) {
      keep(column, text);
    }
    return value.filter(id -> !id.equals(none(column)));
  }

  /** Returns the id of the column's value for a text that is only kept in the notes. */
  String none(String column) {
    List<ImportOption> values = context.column(column).values();
    return values.get(values.size() - 1).id();
  }

  /** Returns what the user says of a sheet's rows that give no value; at first, the last value. */
  Optional<String> choiceForBlank(String column) {
    Optional<String> value = row.valueInSheet(column, "", none(column));
    if (value.isEmpty()) {
      unmatched(column, "");
    }
    return value.filter(id -> !id.equals(none(column)));
  }

  private boolean names(String column, String value, String text) {
    return context.column(column).values().stream()
        .anyMatch(option -> option.id().equals(value) && option.label().equalsIgnoreCase(text));
  }

  /**
   * Returns the id of the one value for which this text is short, as its initials or some of its
   * words; otherwise empty.
   */
  String byShortName(String column, String text) {
    return context
        .shortNames()
        .computeIfAbsent(List.of(column, text), key -> findByShortName(column, text));
  }

  private String findByShortName(String column, String text) {
    String wording = " " + ImportColumn.normaliseValue(text) + " ";
    List<ImportOption> found =
        context.column(column).values().stream()
            .filter(
                option ->
                    (text.length() > 2 && initials(option.label()).equalsIgnoreCase(text))
                        || (text.length() > 3
                            && (" " + ImportColumn.normaliseValue(option.label()) + " ")
                                .contains(wording)))
            .toList();
    return found.size() == 1 ? found.get(0).id() : "";
  }

  private static String initials(String name) {
    return Arrays.stream(ImportColumn.normaliseValue(name).split(" ", -1))
        .filter(word -> !word.isEmpty() && !Set.of("of", "and", "the", "for").contains(word))
        .map(word -> word.substring(0, 1))
        .collect(Collectors.joining());
  }

  /**
   * Returns the themes of a cell that may list several. A text that is no theme goes in the notes.
   */
  List<String> themes() {
    Set<String> themes = new LinkedHashSet<>();
    List<String> others = new ArrayList<>();
    for (String text : row.texts(HistoryColumns.THEMES)) {
      for (String name : themeNames(text)) {
        Optional<String> theme =
            row.value(HistoryColumns.THEMES, name, none(HistoryColumns.THEMES));
        if (theme.isEmpty()) {
          unmatched(HistoryColumns.THEMES, name);
        } else if (theme.get().equals(none(HistoryColumns.THEMES))) {
          others.add(name);
        } else {
          themes.add(theme.get());
        }
      }
    }
    if (!others.isEmpty()) {
      keep(HistoryColumns.THEMES, String.join("; ", others));
      row.guess(HistoryColumns.THEMES, "Text that is matched to no theme is kept in the notes.");
    }
    if (themes.size() > Themes.MAX_CHOSEN) {
      discard(HistoryColumns.THEMES, "Give no more than " + Themes.MAX_CHOSEN + " themes.");
      return List.of();
    }
    return List.copyOf(themes);
  }

  /** A comma separates themes, unless the text is the name of a theme that has one. */
  private List<String> themeNames(String text) {
    return Arrays.stream(text.split("[;|\\n•]", -1))
        .flatMap(part -> isTheme(part) ? Stream.of(part) : Arrays.stream(part.split(",", -1)))
        .map(String::strip)
        .filter(name -> !ImportColumn.normaliseValue(name).isEmpty())
        .toList();
  }

  private boolean isTheme(String text) {
    String name = ImportColumn.normaliseValue(text);
    return context.column(HistoryColumns.THEMES).values().stream()
        .anyMatch(theme -> ImportColumn.normaliseValue(theme.label()).equals(name));
  }

  private static String dateText(ImportRow row, String column) {
    String iso = row.cell(column).isoDate();
    return iso.isEmpty() ? row.line(column) : iso;
  }

  /** Returns a day on which something happened, discarding one in the future. */
  Optional<LocalDate> pastDay(String column) {
    Optional<LocalDate> day = day(column);
    if (day.filter(context.dates().today()::isBefore).isPresent()) {
      return discard(
          column,
          quote(row.line(column))
              + " is in the future. Enter the date on which it happened, or leave it blank.");
    }
    return day;
  }

  /**
   * Returns the day in a cell. A month becomes its first day, or its last for a due date. Words
   * such as "ongoing" and a year alone are never turned into a date.
   */
  Optional<LocalDate> day(String column) {
    return day(column, column.equals(HistoryColumns.DUE));
  }

  /** Returns the day in a cell that gives a target, whatever its heading says. */
  Optional<LocalDate> dueDay(String column) {
    return day(column, true);
  }

  /** Returns whether a cell gives a date that has not yet come. */
  boolean isFuture(String column) {
    try {
      return row.has(column)
          && parser(true)
              .parse(dateText(row, column))
              .end()
              .knownDay()
              .filter(days -> days.first().isAfter(context.dates().today()))
              .isPresent();
    } catch (CellDateParser.InvalidDateException notADate) {
      return false;
    }
  }

  /** A target's two-digit year may be in the future. */
  private CellDateParser parser(boolean due) {
    CellDateParser dates = context.dates();
    return due
        ? new CellDateParser(dates.today().plusYears(MAX_YEARS_AHEAD), dates.monthFirst())
        : dates;
  }

  private Optional<LocalDate> day(String column, boolean due) {
    String text = dateText(row, column);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Optional<CellDate> whole = parse(text, due);
    Optional<CellDate> date = whole.or(() -> firstLine(row.text(column), due));
    boolean ending = ENDINGS.contains(column);
    Optional<PartialDate> days =
        date.filter(found -> !ending || !NO_END.matcher(found.qualifier()).matches())
            .flatMap(found -> (ending ? found.end() : found.value()).knownDay())
            .filter(span -> span.first().getMonth() == span.last().getMonth());
    if (date.isEmpty() || days.isEmpty()) {
      keep(column, row.line(column));
      String message = quote(row.line(column)) + " is not a day or a month";
      if (context.column(column).required()) {
        row.reject(column, message + ". Enter a date such as 14/1/2024.");
      } else {
        row.guess(column, message + ", so its words are kept in the notes.");
      }
      return Optional.empty();
    }
    LocalDate day = due ? days.get().last() : days.get().first();
    if (!days.get().first().equals(days.get().last()) || !date.get().qualifier().isEmpty()) {
      approximate.add(column);
      row.guess(column, quote(row.line(column)) + " is counted as " + LondonTime.format(day) + ".");
    }
    if (whole.isEmpty() || approximate.contains(column)) {
      keep(column, row.line(column));
    }
    if (!date.get().guess().isEmpty()) {
      row.guess(column, date.get().guess());
    }
    if (day.getYear() < EARLIEST_YEAR
        || day.isAfter(context.dates().today().plusYears(MAX_YEARS_AHEAD))) {
      return discard(
          column, quote(text) + " is read as " + LondonTime.format(day) + ". Check the year.");
    }
    checkOrder(column, text, day);
    return Optional.of(day);
  }

  boolean isApproximate(String column) {
    return approximate.contains(column);
  }

  private void checkOrder(String column, String text, LocalDate day) {
    CellDateParser dates = context.dates();
    Order chosen = dates.monthFirst() ? Order.MONTH_FIRST : Order.DAY_FIRST;
    Order other = dates.monthFirst() ? Order.DAY_FIRST : Order.MONTH_FIRST;
    Order order = CellDateParser.order(text);
    if (order == Order.EITHER && context.orders().contains(other)) {
      String doubt =
          quote(text)
              + " is read as "
              + LondonTime.format(day)
              + ", but other dates in this sheet have the day and month the other way round.";
      if (context.orders().contains(chosen)) {
        row.guess(column, doubt);
      } else {
        row.reject(column, doubt + " Correct them, or change “Dates have the month first”.");
      }
    }
  }

  /** Reads a date that has progress written below it. With a second date, neither is certain. */
  private Optional<CellDate> firstLine(String text, boolean due) {
    List<String> lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    return lines.size() > 1 && lines.stream().skip(1).allMatch(line -> parse(line, due).isEmpty())
        ? parse(lines.get(0), due)
        : Optional.empty();
  }

  private Optional<CellDate> parse(String text, boolean due) {
    try {
      return Optional.of(parser(due).parse(text));
    } catch (CellDateParser.InvalidDateException notADate) {
      Order order = CellDateParser.order(text);
      if (order == (context.dates().monthFirst() ? Order.DAY_FIRST : Order.MONTH_FIRST)) {
        row.reject(notADate.getMessage() + " Or change “Dates have the month first”.");
      }
      return Optional.empty();
    }
  }
}
