package org.candour.web.reporting.comparison;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.comparison.Years;
import org.candour.document.chart.Chart;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.charts.ChartCard;
import org.candour.web.common.form.Question;

/**
 * View model of the comparison's charts and filters.
 *
 * @param concerns whether the reader may see the tables of concerns, which name every case
 * @param paperPeriod the years that the board paper covers
 */
public record ComparisonPage(
    List<Question.Pick> types,
    List<Question.Pick> lastYears,
    List<Question.Pick> counts,
    List<ChartCard> charts,
    List<String> notes,
    List<Link> lists,
    String word,
    String pdf,
    String paperPeriod,
    boolean concerns) {

  public static ComparisonPage of(Comparison comparison, boolean concerns) {
    List<Chart> charts = comparison.charts();
    String type = "?type=" + URLEncoder.encode(comparison.concept(), StandardCharsets.UTF_8);
    Years years = comparison.years();
    Function<PartnershipFigures, String> list =
        figures ->
            Urls.of("p", figures.partnership(), "scrutiny", "decisions")
                + type
                + "&received="
                + years.last()
                + "&years="
                + years.count();
    Link[] late =
        comparison.partnerships().stream()
            .filter(figures -> figures.exact() && figures.decisions().late().value().orElse(0) > 0)
            .max(Comparator.comparingLong(figures -> figures.decisions().late().value().orElse(0)))
            .map(
                figures ->
                    Link.to(
                        "See the late decisions in " + figures.name(),
                        list.apply(figures) + "&show=late"))
            .stream()
            .toArray(Link[]::new);
    return new ComparisonPage(
        comparison.concepts().stream()
            .map(
                concept ->
                    new Question.Pick(
                        concept,
                        Sentence.capitalise(concept),
                        concept.equals(comparison.concept())))
            .toList(),
        Years.offered(comparison.day()).stream()
            .map(year -> new Question.Pick(year.toString(), year.toString(), year == years.last()))
            .toList(),
        IntStream.rangeClosed(1, Years.MAX_COUNT)
            .mapToObj(
                count ->
                    new Question.Pick(
                        Integer.toString(count),
                        Plural.count(count, "year"),
                        count == years.count()))
            .toList(),
        List.of(
            ChartCard.of(charts.get(0)),
            ChartCard.of(charts.get(1), late),
            ChartCard.of(charts.get(2)),
            ChartCard.of(charts.get(3))),
        comparison.notes(),
        comparison.partnerships().stream()
            .map(figures -> Link.to(figures.name(), list.apply(figures)))
            .toList(),
        "/scrutiny/paper/word" + type,
        "/scrutiny/paper/pdf" + type,
        Years.standard(comparison.day()).label(),
        concerns);
  }
}
