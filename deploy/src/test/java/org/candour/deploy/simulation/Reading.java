package org.candour.deploy.simulation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.read.table.TableReader;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.domain.time.ReportPeriod;

/** One person reading one place's figures for a period, with the tally beside them. */
record Reading(
    Tally tally,
    Findings findings,
    String place,
    TenantUser reader,
    ReportPeriod period,
    Tally.Scope scope) {

  Reading in(String other) {
    return new Reading(tally, findings, other, reader, period, scope);
  }

  Reading of(Tally.Scope other) {
    return new Reading(tally, findings, place, reader, period, other);
  }

  List<String> counted(Measure... measures) {
    return Stream.of(measures)
        .flatMap(measure -> tally.counted(measure, period, scope).stream())
        .toList();
  }

  /** Expects a number to be the sum of these measures. */
  void expect(Object shown, Measure... measures) {
    List<String> counted = counted(measures);
    if (!counted.isEmpty()) {
      findings.compared(place);
    }
    require(
        shown.toString().equals(String.valueOf(counted.size())),
        "%s is %s, but the tally has %s".formatted(List.of(measures), shown, counted));
  }

  void require(boolean agrees, String otherwise) {
    if (!agrees) {
      findings.disagreed(
          "%s, %s: %s".formatted(period.label(), scope.name(), otherwise),
          place + ", read by " + reader.person());
    }
  }

  /** Expects each row that is labelled as a measure to have its number in the next cell. */
  void expectRows(List<List<String>> rows, int labelColumn) {
    for (Measure measure : Measure.values()) {
      rows.stream()
          .filter(
              row -> List.of(measure.label(), measure.fullLabel()).contains(row.get(labelColumn)))
          .forEach(row -> expect(row.get(labelColumn + 1), measure));
    }
  }

  /** Expects as many rows as the tally has, and names them if not. */
  void expectCounted(List<String> references, Measure measure) {
    (references.size() == counted(measure).size() ? this : in(place + " " + references))
        .expect(references.size(), measure);
  }

  /** Expects each column that is named after a measure to add up to it. */
  void expectColumns(List<String> headings, List<List<String>> rows) {
    for (Measure measure : Measure.values()) {
      int column =
          Math.max(headings.indexOf(measure.label()), headings.indexOf(measure.fullLabel()));
      if (column >= 0) {
        expect(sum(rows, column), measure);
      }
    }
  }

  static int sum(List<List<String>> rows, int column) {
    return rows.stream().mapToInt(row -> Integer.parseInt(row.get(column))).sum();
  }

  /** Expects the median of the days from referral to a milestone, for what a measure counts. */
  void expectMedian(String shown, Measure measure, Function<TalliedReview, LocalDate> milestone) {
    long[] days =
        counted(measure).stream()
            .map(tally::review)
            .mapToLong(review -> ChronoUnit.DAYS.between(review.received, milestone.apply(review)))
            .sorted()
            .toArray();
    OptionalDouble median =
        Arrays.stream(days)
            .skip(Math.max(0, days.length - 1) / 2)
            .limit(2L - days.length % 2)
            .average();
    median.ifPresent(any -> findings.compared("Medians"));
    require(
        median.equals(
            shown.equals("None")
                ? OptionalDouble.empty()
                : OptionalDouble.of(Double.parseDouble(shown))),
        "the median for %s is %s, but the days are %s"
            .formatted(measure, shown, Arrays.toString(days)));
  }

  /** Expects rows that begin with a theme and end with its number of reviews. */
  void expectThemes(List<List<String>> rows) {
    Map<String, Integer> tallied = new TreeMap<>();
    tally
        .reviews(scope)
        .flatMap(review -> review.themes.entrySet().stream())
        .filter(theme -> theme.getValue().stream().anyMatch(period::contains))
        .forEach(theme -> tallied.merge(theme.getKey(), 1, Integer::sum));
    Map<String, Integer> shown = new TreeMap<>();
    rows.forEach(row -> shown.put(row.get(0), Integer.valueOf(row.get(row.size() - 1))));
    shown.values().removeIf(count -> count == 0);
    tallied.keySet().forEach(any -> findings.compared("Themes"));
    require(shown.equals(tallied), "the themes are " + shown + ", but the tally has " + tallied);
  }

  void expectSpending(String pounds) {
    long pence =
        tally
            .reviews(scope)
            .flatMap(review -> review.spending.entrySet().stream())
            .filter(day -> period.contains(day.getKey()))
            .mapToLong(Map.Entry::getValue)
            .sum();
    if (pence != 0) {
      findings.compared("Money");
    }
    require(
        new BigDecimal(pounds.replaceAll("[£,]", "")).movePointRight(2).longValueExact() == pence,
        "reviews cost " + pounds + ", but the tally has " + pence + " pence");
  }

  /** Checks every {@link Phrase} in a text. */
  void expectPhrases(String text) {
    for (Phrase phrase : Phrase.ALL) {
      phrase
          .numbersIn(text)
          .forEach(number -> expect(number, phrase.measures().toArray(Measure[]::new)));
    }
  }

  void expectChart(Chart chart) {
    expectPhrases(chart.headline());
    expectColumns(chart.columns(), chart.rows());
  }

  void expectPaper(GeneratedPaper paper) {
    for (Passage passage : paper.passages()) {
      if (passage instanceof Passage.Table table && table.heads().get(0).equals("Measure")) {
        expectRows(table.rows(), 0);
      } else if (passage instanceof Passage.Table table) {
        expectColumns(
            table.heads(),
            table.rows().subList(0, table.rows().size() - (table.totalled() ? 1 : 0)));
      } else if (passage instanceof Passage.Heading heading) {
        expectPhrases(heading.text());
      } else if (passage instanceof Passage.KeyFigures key) {
        key.figures().forEach(figure -> expectPhrases(figure.value() + " " + figure.caption()));
      } else if (passage instanceof Passage.Words words) {
        expectPhrases(words.text());
      }
    }
  }

  /** Writes a workbook, and reads one of its sheets back. */
  static List<List<String>> sheet(SpreadsheetDownload download, String name) {
    try {
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      download.writeTo(file);
      return TableReader.read(file.toByteArray()).sheets().stream()
          .filter(sheet -> sheet.name().equals(name))
          .flatMap(sheet -> sheet.rows().stream().skip(1))
          .map(row -> row.cells().stream().map(cell -> cell.text()).toList())
          .toList();
    } catch (IOException | UnreadableTableException e) {
      throw new AssertionError(download.name() + " cannot be read.", e);
    }
  }
}
