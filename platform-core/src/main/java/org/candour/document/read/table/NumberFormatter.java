package org.candour.document.read.table;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.DateUtil;

/** Displays a workbook's numbers and dates as Excel does in the United Kingdom. */
final class NumberFormatter {
  /** The built-in formats that follow the user's region. POI has the American ones. */
  private static final Map<Integer, String> REGIONAL =
      Map.of(14, "dd/mm/yyyy", 22, "dd/mm/yyyy hh:mm");

  private static final Pattern LITERALS =
      Pattern.compile("\"[^\"]*\"|\\[(?![hms]+])[^]]*]|\\\\.|_.|\\*.|am/pm");
  private static final int MAX_SERIAL_DAY = 2_958_465; // 31 December 9999
  private static final Pattern MINUS_ZERO = Pattern.compile("^-(?=0[0.]*$)");
  private static final int NO_ID = -1;
  private static final int MAX_FORMAT_LENGTH = 255;

  private final DataFormatter formatter = new DataFormatter(Locale.UK);
  private final boolean from1904;

  NumberFormatter(boolean from1904) {
    this.from1904 = from1904;
  }

  /** Returns the format with this number, given those that the workbook defines. */
  static String code(int id, Map<Integer, String> defined) {
    return REGIONAL.getOrDefault(
        id,
        defined.getOrDefault(
            id, Objects.requireNonNullElse(BuiltinFormats.getBuiltinFormat(id), "")));
  }

  Cell format(double value, String code) {
    if (code.isEmpty() || code.equalsIgnoreCase("General") || code.length() > MAX_FORMAT_LENGTH) {
      // Excel would shorten a telephone or reference number to fit the column
      return Cell.of(
          value == Math.rint(value) && Math.abs(value) < 1e15
              ? BigDecimal.valueOf((long) value).toPlainString()
              : formatter.formatRawCellContents(value, 0, "General"));
    }
    String text = formatter.formatRawCellContents(value, NO_ID, code, from1904).strip();
    boolean date = value >= 0 && value <= MAX_SERIAL_DAY && DateUtil.isADateFormat(NO_ID, code);
    return date
        ? new Cell(text, iso(value, code), "", false, false)
        : Cell.of(MINUS_ZERO.matcher(text).replaceFirst(""));
  }

  /** Returns the number under which the workbook would store a date. */
  double serial(LocalDateTime at) {
    return DateUtil.getExcelDate(at, from1904);
  }

  private String iso(double value, String code) {
    String fields = LITERALS.matcher(code.toLowerCase(Locale.ROOT)).replaceAll("").split(";", 2)[0];
    if (fields.contains("[") && value >= 1) {
      return ""; // a duration
    }
    boolean time = fields.contains("h") || fields.contains("s");
    boolean dated = value >= 1;
    return iso(
        DateUtil.getLocalDateTime(value, from1904, true),
        dated && fields.contains("d"),
        dated && (fields.contains("mmm") || (!time && fields.contains("m"))),
        dated && fields.contains("y"),
        time);
  }

  /**
   * Keeps only the fields displayed, because a spreadsheet stores "Mar 2025" as the first of the
   * month although the user entered no day.
   */
  static String iso(LocalDateTime at, boolean day, boolean month, boolean year, boolean time) {
    String date = at.toLocalDate().toString();
    LocalTime clock = at.toLocalTime().truncatedTo(ChronoUnit.MINUTES);
    if (day) {
      return time && !clock.equals(LocalTime.MIDNIGHT) ? date + " " + clock : date;
    }
    if (month || year) {
      return date.substring(0, month ? 7 : 4);
    }
    return clock.toString();
  }
}
