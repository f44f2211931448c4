package org.candour.document.read.table;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.ss.util.NumberToTextConverter;

/** The test of a conditional format. Only comparisons are worked out; no function is run. */
@FunctionalInterface
interface Condition {
  Condition UNDECIDED = (grid, row, column) -> Optional.empty();
  Condition ALWAYS = (grid, row, column) -> Optional.of(true);
  String NUMBER = "-?\\d+(?:\\.\\d+)?";
  String STRING = "\"[^\"]*\"";
  String REFERENCE = "\\$?[A-Z]{1,3}\\$?[1-9]\\d{0,6}";
  String OPERAND = "(" + NUMBER + "|" + STRING + "|" + REFERENCE + ")";
  Pattern COMPARISON = Pattern.compile(OPERAND + "? ?(<=|>=|<>|!=|[<>=]) ?" + OPERAND);

  /** Excel's operators, in the order in which an .xls file numbers them. */
  List<String> OPERATORS =
      List.of(
          "",
          "between",
          "notBetween",
          "equal",
          "notEqual",
          "greaterThan",
          "lessThan",
          "greaterThanOrEqual",
          "lessThanOrEqual");

  /** Returns whether it holds for a cell, or nothing if that cannot be told. */
  Optional<Boolean> test(SheetGrid grid, int row, int column);

  default Condition negated() {
    return (grid, row, column) -> test(grid, row, column).map(holds -> !holds);
  }

  /** Tests the cell's text, which is given in capitals. */
  static Condition onText(Predicate<String> test) {
    return (grid, row, column) -> {
      StoredCell cell = grid.at(row, column);
      return Optional.of(
          test.test(
              cell.number() == null
                  ? cell.text().toUpperCase(Locale.ROOT)
                  : NumberToTextConverter.toText(cell.number())));
    };
  }

  static Condition cellIs(int operator, String first, String second, CellRangeAddress origin) {
    return switch (operator) {
      case 1 -> {
        Condition from = parse(">=" + first, origin);
        Condition to = parse("<=" + second, origin);
        yield (grid, row, column) ->
            from.test(grid, row, column)
                .flatMap(above -> to.test(grid, row, column).map(above::equals));
      }
      case 2 -> cellIs(1, first, second, origin).negated();
      case 3, 4, 5, 6, 7, 8 ->
          parse(List.of("=", "<>", ">", "<", ">=", "<=").get(operator - 3) + first, origin);
      default -> UNDECIDED;
    };
  }

  /** Reads {@code $C2="Done"}, as written for the origin, or {@code >5} for the cell itself. */
  static Condition parse(String formula, CellRangeAddress origin) {
    if (formula.matches("(TRUE|FALSE)(\\(\\))?|[01]")) {
      return formula.matches("TRUE.*|1") ? ALWAYS : ALWAYS.negated();
    }
    Matcher parts = COMPARISON.matcher(formula);
    if (!parts.matches()) {
      return UNDECIDED;
    }
    Operand left =
        parts.group(1) == null
            ? (grid, row, column) -> Optional.of(grid.at(row, column))
            : operand(parts.group(1), origin);
    Operand right = operand(parts.group(3), origin);
    String sign = parts.group(2);
    return (grid, row, column) ->
        left.value(grid, row, column)
            .flatMap(
                one ->
                    right
                        .value(grid, row, column)
                        .map(other -> satisfies(compare(one, other), sign)));
  }

  /** Returns whether a number passes a number format's test, such as {@code >=0}. */
  static boolean holds(double value, String test) {
    Matcher parts = COMPARISON.matcher(test);
    return parts.matches()
        && parts.group(3).matches(NUMBER)
        && satisfies(Double.compare(value, Double.parseDouble(parts.group(3))), parts.group(2));
  }

  private static boolean satisfies(int order, String sign) {
    return sign.replace("!=", "<>").indexOf("<=>".charAt(Integer.signum(order) + 1)) >= 0;
  }

  /** An empty cell counts as zero, and any text is greater than any number. */
  private static int compare(StoredCell one, StoredCell other) {
    return one.number() == null && other.number() == null
        ? one.text().compareToIgnoreCase(other.text())
        : Double.compare(rank(one), rank(other));
  }

  private static double rank(StoredCell cell) {
    return Objects.requireNonNullElse(
        cell.number(), cell.runs().isEmpty() ? 0 : Double.POSITIVE_INFINITY);
  }

  private static Operand operand(String text, CellRangeAddress origin) {
    if (text.matches(REFERENCE)) {
      CellReference to = new CellReference(text);
      return (grid, row, column) ->
          grid.ifRead(
              to.getRow() + (to.isRowAbsolute() ? 0 : row - origin.getFirstRow()),
              to.getCol() + (to.isColAbsolute() ? 0 : column - origin.getFirstColumn()));
    }
    StoredCell constant =
        text.matches(NUMBER)
            ? StoredCell.of(Double.parseDouble(text), CellFormat.NONE)
            : StoredCell.of(text.replace("\"", ""), CellFormat.NONE);
    return (grid, row, column) -> Optional.of(constant);
  }

  /** One side of a comparison. */
  interface Operand {
    Optional<StoredCell> value(SheetGrid grid, int row, int column);
  }
}
