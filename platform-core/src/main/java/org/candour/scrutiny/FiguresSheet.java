package org.candour.scrutiny;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Stage;
import org.candour.spreadsheet.Column;
import org.candour.spreadsheet.Spreadsheet;

/**
 * A spreadsheet of one partnership's reviews in a period, summarised by kind and listed
 * individually. Small numbers are not suppressed, because the reader has access to every case.
 *
 * @param only the concern that listed reviews must have; empty lists all
 */
record FiguresSheet(List<ReviewFigures> all, Optional<Concern> only)
    implements Spreadsheet.Content {
  private static final List<Column> FIGURES =
      List.of(
          Column.text("Kind of review", 40),
          Column.text("Figure", 50),
          Column.number("Reviews"),
          Column.number("Days, the middle review"),
          Column.number("Days, within which four in five were there"));

  @Override
  public void writeTo(Spreadsheet book) throws IOException {
    book.sheet("Figures", FIGURES, this::figures);
    book.sheet("Reviews", columns(), this::reviews);
  }

  private void figures(Spreadsheet.Sheet sheet) throws IOException {
    Map<String, List<ReviewFigures>> kinds =
        new TreeMap<>(all.stream().collect(Collectors.groupingBy(ReviewFigures::concept)));
    for (Map.Entry<String, List<ReviewFigures>> kind : kinds.entrySet()) {
      String name = capital(kind.getKey());
      List<ReviewFigures> its = kind.getValue();
      sheet.row(name, "Referrals received", its.size(), "", "");
      for (Stage stage : Stage.values()) {
        long[] days = Compared.days(its, stage);
        if (days.length > 0) {
          sheet.row(name, words(stage), days.length, Compared.middle(days), Compared.within(days));
        }
      }
      for (Concern concern : Concern.values()) {
        long found = its.stream().filter(review -> concern.in(review) > 0).count();
        sheet.row(name, concern.label(), found, "", "");
      }
    }
  }

  private static List<Column> columns() {
    List<Column> columns =
        new ArrayList<>(
            List.of(
                Column.text("Case", 16),
                Column.text("Kind of review", 40),
                Column.day("Referral received")));
    Arrays.stream(Stage.values())
        .map(stage -> Column.number("Days until it was " + words(stage).toLowerCase(Locale.UK)))
        .forEach(columns::add);
    Arrays.stream(Concern.values()).map(its -> Column.number(its.label())).forEach(columns::add);
    return columns;
  }

  private void reviews(Spreadsheet.Sheet sheet) throws IOException {
    List<ReviewFigures> wanted =
        all.stream()
            .filter(review -> only.map(its -> its.in(review) > 0).orElse(true))
            .sorted(Comparator.comparing(ReviewFigures::received).reversed())
            .toList();
    for (ReviewFigures review : wanted) {
      List<Object> cells =
          new ArrayList<>(
              List.of(review.reference(), capital(review.concept()), review.received()));
      for (Stage stage : Stage.values()) {
        cells.add(Optional.<Object>ofNullable(review.days().get(stage)).orElse(""));
      }
      Arrays.stream(Concern.values()).map(its -> its.in(review)).forEach(cells::add);
      sheet.row(cells.toArray());
    }
  }

  private static String words(Stage stage) {
    return capital(stage.name().toLowerCase(Locale.ROOT));
  }

  private static String capital(String text) {
    return text.substring(0, 1).toUpperCase(Locale.UK) + text.substring(1);
  }
}
