package org.candour.application.reporting.comparison;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.ActionGroups;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.chart.BarGrid;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.chart.LegendEntry;
import org.candour.document.write.chart.Plot;
import org.candour.document.write.chart.StackedBars;
import org.candour.document.write.chart.Tone;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/** Draws a comparison. Each headline is a fixed sentence, filled from the figures. */
record ComparisonCharts(Comparison comparison) {

  /** Neighbours differ in lightness as well as in hue. */
  private static final List<Tone> TONES =
      List.of(Tone.NAVY, Tone.AMBER, Tone.PLUM, Tone.TEAL, Tone.REST, Tone.GREY, Tone.SKY);

  /** A column of a chart's table. */
  private record Column(String heading, Function<PartnershipFigures, String> cell) {
    static Column of(Measure measure) {
      return new Column(measure.label(), each -> each.text(measure));
    }

    static Column daysTo(String point, Measure measure) {
      return new Column(
          "Median days to " + point,
          each ->
              each.shows(measure)
                  ? Elapsed.of(each.rows(measure)).text()
                  : PartnershipFigures.HIDDEN);
    }
  }

  private List<PartnershipFigures> all() {
    return comparison.compared();
  }

  private boolean isOfOneType() {
    return !comparison.concept().equals(Comparison.ALL_TYPES);
  }

  private String topic(String name) {
    return name + ", " + comparison.years().label();
  }

  private boolean hasNo(Measure... measures) {
    return Stream.of(measures).allMatch(measure -> comparison.total(measure) == 0);
  }

  private static long percent(long part, long total) {
    return Math.round(100.0 * part / Math.max(1, total));
  }

  private Optional<List<PartnershipFigures>> highest(ToDoubleFunction<PartnershipFigures> score) {
    return Optional.of(Leaders.of(all(), score)).filter(tied -> !tied.isEmpty());
  }

  /** Such as "13 decisions made in Alder". A headline never adds partnerships together. */
  private String most(Measure measure, String noun, String state) {
    return highest(each -> each.count(measure))
        .map(
            tied ->
                Plural.count(tied.get(0).count(measure), noun)
                    + state
                    + (all().size() > 1 ? " in " + Leaders.eachOf(tied) : ""))
        .orElse("No " + noun + "s" + state);
  }

  private Chart chart(
      String name, String headline, Optional<Plot> plot, List<Column> columns, String note) {
    return new Chart(
        topic(name),
        headline,
        plot,
        Stream.concat(Stream.of("Partnership"), columns.stream().map(Column::heading)).toList(),
        all().stream()
            .map(
                each ->
                    Stream.concat(
                            Stream.of(each.shortName()),
                            columns.stream().map(column -> column.cell().apply(each)))
                        .toList())
            .toList(),
        note);
  }

  Chart outcomes() {
    String name =
        isOfOneType() ? Sentence.capitalise(comparison.concept()) + " outcomes" : "Outcomes";
    if (hasNo(Measure.REFERRALS, Measure.DECISIONS)) {
      return Chart.empty(topic(name), "There were no referrals or decisions", "");
    }
    List<String> categories =
        all().stream()
            .flatMap(each -> each.outcomes().keySet().stream())
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList();
    List<Column> columns =
        new ArrayList<>(List.of(Column.of(Measure.REFERRALS), Column.of(Measure.DECISIONS)));
    List<LegendEntry> legend = new ArrayList<>();
    for (String category : categories) {
      String label = PartnershipFigures.outcomeLabel(category);
      legend.add(new LegendEntry(label, TONES.get(legend.size() % TONES.size())));
      columns.add(
          new Column(
              label,
              each ->
                  each.blind()
                      ? PartnershipFigures.HIDDEN
                      : Long.toString(chosen(each, category))));
    }
    List<PartnershipFigures> shown = all().stream().filter(each -> !each.blind()).toList();
    return chart(
        name,
        OutcomeContrast.greatest(shown)
            .map(OutcomeContrast::sentence)
            .orElseGet(() -> most(Measure.DECISIONS, "decision", " made")),
        categories.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new StackedBars(
                    legend,
                    shown.stream().map(each -> outcomeBar(each, categories)).toList(),
                    "Share of decisions")),
        columns,
        "Numbers are small, so interpret with care.");
  }

  private static long chosen(PartnershipFigures figures, String category) {
    return figures.outcomes().getOrDefault(category, 0L);
  }

  private static StackedBars.Bar outcomeBar(PartnershipFigures figures, List<String> categories) {
    int decided = figures.count(Measure.DECISIONS);
    List<StackedBars.Part> parts = new ArrayList<>();
    for (String category : categories) {
      long chosen = chosen(figures, category);
      parts.add(
          new StackedBars.Part(parts.size(), (double) chosen, percent(chosen, decided) + "%"));
    }
    return new StackedBars.Bar(figures.shortName(), Plural.count(decided, "decision"), parts);
  }

  Chart decisions() {
    return new DecisionTimesChart(topic("Time limits met and missed"), all()).chart();
  }

  String timelinessCaveats() {
    List<String> sentences = new ArrayList<>();
    for (PartnershipFigures each : all()) {
      String caveat = each.figures().timelinessCaveat();
      if (!caveat.isEmpty()) {
        sentences.add(each.shortName() + ". " + caveat);
      }
    }
    return String.join(" ", sentences);
  }

  private Plot shares(List<Measure> measures, List<Tone> tones, String noun) {
    List<StackedBars.Bar> bars = new ArrayList<>();
    for (PartnershipFigures figures : all()) {
      List<StackedBars.Part> parts = new ArrayList<>();
      int total = 0;
      for (Measure measure : measures) {
        int count = figures.count(measure);
        parts.add(new StackedBars.Part(parts.size(), count, Integer.toString(count)));
        total += count;
      }
      bars.add(new StackedBars.Bar(figures.shortName(), Plural.count(total, noun), parts));
    }
    return new StackedBars(
        IntStream.range(0, measures.size())
            .mapToObj(series -> new LegendEntry(measures.get(series).label(), tones.get(series)))
            .toList(),
        bars,
        "Share of " + noun + "s");
  }

  Chart reports() {
    String name = "Full reviews";
    List<Measure> measures =
        List.of(Measure.REVIEWS_UNDER_WAY, Measure.REVIEWS_CONCLUDED, Measure.REVIEWS_PUBLISHED);
    boolean blind = all().stream().anyMatch(PartnershipFigures::blind);
    String hidden = "Some full reviews may be hidden by your blind audit";
    if (measures.stream().allMatch(this::hasNo)) {
      return Chart.empty(topic(name), blind ? hidden : "There were no full reviews", "");
    }
    List<BarGrid.Line> lines =
        all().stream()
            .filter(each -> !each.blind())
            .map(
                each ->
                    new BarGrid.Line(
                        each.shortName(),
                        measures.stream()
                            .map(measure -> OptionalLong.of(each.count(measure)))
                            .toList(),
                        false))
            .toList();
    return chart(
        name,
        blind
            ? hidden
            : most(Measure.REVIEWS_UNDER_WAY, "full review", " under way") + comparison.atEnd(),
        Optional.of(new BarGrid(List.of("Under way", "Concluded", "Published"), lines)),
        Stream.concat(
                measures.stream().map(Column::of),
                Stream.of(
                    new Column(
                        "Under way and overdue",
                        each ->
                            each.shows(Measure.REVIEWS_UNDER_WAY)
                                ? Long.toString(each.fullReviewsPastDate())
                                : PartnershipFigures.HIDDEN),
                    Column.daysTo("conclude", Measure.REVIEWS_CONCLUDED),
                    Column.daysTo("publish", Measure.REVIEWS_PUBLISHED)))
            .toList(),
        (timeToPublish() + " " + withdrawals()).strip());
  }

  private String timeToPublish() {
    long publishing = all().stream().filter(each -> daysToPublish(each) > 0).count();
    return highest(each -> (double) daysToPublish(each))
        .map(
            tied ->
                Leaders.subject(tied)
                    + Plural.choose(tied.size(), " typically publishes ", " typically publish ")
                    + Plural.count(daysToPublish(tied.get(0)), "day")
                    + " after the referral"
                    + (publishing > tied.size() ? ", the longest of these partnerships." : "."))
        .orElse("");
  }

  private String withdrawals() {
    long withdrawn =
        all().stream()
            .flatMap(each -> each.rows(Measure.REVIEWS_PUBLISHED).stream())
            .filter(row -> row.review().route().withdrawn().isPresent())
            .count();
    return withdrawn == 0
        ? ""
        : Plural.count(withdrawn, "published report was", "published reports were")
            + " then withdrawn.";
  }

  private static long daysToPublish(PartnershipFigures figures) {
    return Elapsed.of(figures.rows(Measure.REVIEWS_PUBLISHED)).roundedMedian().orElse(0L);
  }

  Chart actions() {
    String name = "Actions";
    List<Measure> measures = ActionGroups.MEASURES;
    if (measures.stream().allMatch(this::hasNo)) {
      return Chart.empty(topic(name), "No actions were open or completed", "");
    }
    return chart(
        name,
        highest(each -> each.count(Measure.ACTIONS_OVERDUE))
                .map(
                    tied ->
                        Leaders.subject(tied)
                            + " had "
                            + Plural.count(
                                tied.get(0).count(Measure.ACTIONS_OVERDUE), "overdue action"))
                .orElse("No actions were overdue")
            + comparison.atEnd(),
        Optional.of(shares(measures, List.of(Tone.RED, Tone.SKY, Tone.AMBER, Tone.NAVY), "action")),
        Stream.concat(measures.stream(), Stream.of(Measure.ACTIONS_LATE)).map(Column::of).toList(),
        "");
  }
}
