package org.candour.web.sheet;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A workbook's number formats, needed because a date is stored as a number with a date format.
 *
 * @param codes custom format codes by format ID
 * @param styles the format ID of each cell style
 * @param from1904 whether the workbook uses the 1904 date system of older Macs
 */
record CellFormats(Map<String, String> codes, List<String> styles, boolean from1904) {
  private static final Pattern NON_FORMAT_TOKENS =
      Pattern.compile("\"[^\"]*\"|\\[[^]]*]|\\\\.|_.|\\*.");
  private static final Pattern ZEROS = Pattern.compile("0+");
  private static final int MAX_SERIAL_DAY = 2_958_465; // 31 December 9999

  /** Built-in date and time formats by format ID. */
  private static final Map<String, String> BUILT_IN_FORMATS =
      Map.ofEntries(
          Map.entry("14", "dd/mm/yyyy"),
          Map.entry("15", "d-mmm-yy"),
          Map.entry("16", "d-mmm"),
          Map.entry("17", "mmm-yy"),
          Map.entry("18", "h:mm"),
          Map.entry("19", "h:mm:ss"),
          Map.entry("20", "h:mm"),
          Map.entry("21", "h:mm:ss"),
          Map.entry("22", "d/m/yy h:mm"),
          Map.entry("45", "mm:ss"),
          Map.entry("46", "h:mm:ss"));

  CellFormats {
    codes = Map.copyOf(codes);
    styles = List.copyOf(styles);
  }

  /**
   * Formats a numeric cell: a date as 2026-01-14, a month as 2026-01, a time as 14:35, a date and
   * time as 2026-01-14 14:35.
   */
  String toText(String number, String style) {
    BigDecimal value = new BigDecimal(number);
    String format = format(style);
    boolean day = format.contains("d");
    boolean dated = day || format.contains("y") || format.contains("mmm");
    if ((dated || format.contains("h"))
        && value.signum() >= 0
        && value.intValue() <= MAX_SERIAL_DAY) {
      LocalDateTime at = toDateTime(value);
      if (!dated || value.compareTo(BigDecimal.ONE) < 0) {
        return at.toLocalTime().toString();
      }
      return day || format.contains("h") ? formatDateTime(at) : month(at.toLocalDate(), format);
    }
    String figures = value.round(new MathContext(15)).stripTrailingZeros().toPlainString();
    return ZEROS.matcher(format).matches()
        ? "0".repeat(Math.max(0, format.length() - figures.length())) + figures
        : figures;
  }

  /**
   * Drops the day, because a spreadsheet stores "Mar 2025" as the first of the month although the
   * user entered no day.
   */
  private static String month(LocalDate day, String format) {
    return day.toString().substring(0, format.contains("m") ? 7 : 4);
  }

  private static String formatDateTime(LocalDateTime at) {
    return at.toLocalTime().equals(LocalTime.MIDNIGHT)
        ? at.toLocalDate().toString()
        : at.toLocalDate() + " " + at.toLocalTime();
  }

  private LocalDateTime toDateTime(BigDecimal days) {
    LocalDate first = from1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30);
    return first
        .atStartOfDay()
        .plusSeconds(
            days.multiply(BigDecimal.valueOf(86_400))
                .setScale(0, RoundingMode.HALF_UP)
                .longValueExact())
        .plusSeconds(30) // round to the nearest minute
        .truncatedTo(ChronoUnit.MINUTES);
  }

  private String format(String style) {
    String number =
        Optional.of(style)
            .filter(text -> !text.isEmpty())
            .map(Integer::parseInt)
            .filter(index -> index < styles.size())
            .map(styles::get)
            .orElse("");
    String code = codes.getOrDefault(number, BUILT_IN_FORMATS.getOrDefault(number, ""));
    String plain = NON_FORMAT_TOKENS.matcher(code.toLowerCase(Locale.ROOT)).replaceAll("");
    return plain.split(";", 2)[0].equals("general") ? "" : plain.split(";", 2)[0];
  }
}
