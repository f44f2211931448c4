package org.candour.web.reporting.comparison;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.Years;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.ReportPeriod;
import org.candour.web.common.form.Question;

/**
 * The choice of period and type, which the comparison shares with its lists and downloads.
 *
 * @param query the query string that repeats the choice
 */
public record ComparisonFilter(
    List<Question.Pick> types,
    List<Question.Pick> lastYears,
    List<Question.Pick> counts,
    String query) {

  static String queryOf(Comparison.Choice choice) {
    return "?type="
        + encode(choice.type())
        + "&year="
        + encode(choice.year())
        + "&years="
        + encode(choice.years());
  }

  public String queryFor(Measure measure) {
    return query + "&measure=" + code(measure);
  }

  public static String code(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String encode(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  public static ComparisonFilter of(Comparison comparison) {
    Years years = comparison.years();
    return new ComparisonFilter(
        Stream.concat(Stream.of(Comparison.ALL_TYPES), comparison.concepts().stream())
            .map(
                concept ->
                    new Question.Pick(
                        concept,
                        Comparison.typeLabel(concept),
                        concept.equals(comparison.concept())))
            .toList(),
        Years.offered(
                ReportPeriod.containing(
                    comparison.day(), years.last().start().getMonth(), ReportPeriod.YEAR))
            .stream()
            .map(year -> new Question.Pick(year.id(), year.label(), year.equals(years.last())))
            .toList(),
        IntStream.rangeClosed(1, Years.MAX_COUNT)
            .mapToObj(
                count ->
                    new Question.Pick(
                        Integer.toString(count),
                        Plural.count(count, "year"),
                        count == years.count()))
            .toList(),
        queryOf(
            new Comparison.Choice(
                years.last().id(), Integer.toString(years.count()), comparison.concept())));
  }
}
