package org.candour.application.common.imports;

import static org.candour.application.common.imports.ImportRow.quote;

import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;

/**
 * Finds the rows that a list itself marks as not current, such as closed schools and people who
 * have left. Its columns count even if they are not matched, because remembered choices may omit
 * them.
 *
 * @param ended how to describe such a row, such as "Closed"
 */
public record RowStatus(ImportColumn status, ImportColumn endDate, String ended, LocalDate today) {
  private static final int MAX_YEARS_AHEAD = 20;
  private static final Pattern ENDED =
      Pattern.compile(
          "c|d|n|no|false|(permanently )?(closed|inactive|not active|dormant|de ?registered|dissolved|merged|archived|cancelled|left|leaver|resigned|retired|former|ended)( .*)?");
  private static final Pattern NOT_STARTED =
      Pattern.compile("p|proposed|proposed to open|not yet open");
  private static final Pattern CURRENT =
      Pattern.compile("|a|y|yes|true|open|active|current|registered|live");
  private static final Pattern NO_DATE =
      Pattern.compile("(?i)|n/a|none|null|not known|tbc|ongoing");

  /** The NHS lists of organisations write dates as 20150331. */
  private static final Pattern COMPACT_DATE =
      Pattern.compile("^((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)$");

  /** Rejects the row if it is not current, and returns whether it did. */
  public boolean leavesOut(ImportRow row) {
    String text = statusText(row);
    String words = ImportColumn.normaliseValue(text);
    if (ENDED.matcher(words).matches()) {
      row.reject(status.id(), ended + ": the list says " + quote(text) + ".");
    } else if (NOT_STARTED.matcher(words).matches()) {
      row.reject(status.id(), "Not started yet: the list says " + quote(text) + ".");
    } else {
      if (!CURRENT.matcher(words).matches()) {
        row.guess(status.id(), "The status " + quote(text) + " is taken to mean current.");
      }
      read(row, endDate)
          .filter(today::isAfter)
          .ifPresent(
              last -> row.reject(endDate.id(), ended + " on " + LondonTime.format(last) + "."));
    }
    return row.isRejected();
  }

  /** National lists give a status twice under one heading: as a number, then in words. */
  private String statusText(ImportRow row) {
    String matched = row.line(status.id());
    String other = row.unmatchedLine(status);
    return matched.matches("\\d*") && !other.isEmpty() ? other : matched;
  }

  /** Returns the date in a column, or the first day of a month or year. Rejects any other text. */
  public Optional<LocalDate> day(ImportRow row, ImportColumn column) {
    if (row.cell(column.id()).isoDate().isEmpty()
        && CellDateParser.order(row.line(column.id())) == CellDateParser.Order.EITHER) {
      row.guess(column.id(), "The date is read with the day before the month.");
    }
    return read(row, column);
  }

  private Optional<LocalDate> read(ImportRow row, ImportColumn column) {
    String text = row.has(column.id()) ? row.line(column.id()) : row.unmatchedLine(column);
    if (NO_DATE.matcher(text).matches()) {
      return Optional.empty();
    }
    String stored = row.cell(column.id()).isoDate();
    try {
      CellDate date =
          new CellDateParser(today.plusYears(MAX_YEARS_AHEAD), false)
              .parse(
                  stored.isEmpty() ? COMPACT_DATE.matcher(text).replaceFirst("$1-$2-$3") : stored);
      return date.value()
          .moment()
          .map(EventTime::day)
          .or(() -> date.value().knownDay().map(known -> known.first()));
    } catch (CellDateParser.InvalidDateException invalid) {
      row.reject(column.id(), quote(text) + " is not a date, like 14/1/2026.");
      return Optional.empty();
    }
  }
}
