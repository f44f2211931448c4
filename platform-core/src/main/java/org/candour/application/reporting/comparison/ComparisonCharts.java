package org.candour.application.reporting.comparison;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.document.chart.BarGrid;
import org.candour.document.chart.Chart;
import org.candour.document.chart.DotPlot;
import org.candour.document.chart.LegendEntry;
import org.candour.document.chart.Plot;
import org.candour.document.chart.StackedBars;
import org.candour.document.chart.Tone;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.progress.FirstLimit;

/**
 * Draws a comparison. Each headline is a fixed sentence, filled only from figures that are shown.
 *
 * @param onScreen the same partnerships' figures as the reader sees them. They choose whom a
 *     headline is about, so that withholding never moves a finding to another partnership
 */
record ComparisonCharts(Comparison comparison, List<PartnershipFigures> onScreen) {

  private static final List<Tone> TONES =
      List.of(Tone.NAVY, Tone.SKY, Tone.BLUE, Tone.MIST, Tone.GREY, Tone.REST);
  private static final List<LegendEntry> TIMELINESS =
      List.of(new LegendEntry("On time", Tone.SKY), new LegendEntry("Late", Tone.RED));

  /** A difference is a finding only with this many decisions on each side, and this large a gap. */
  private static final int MIN_DECISIONS = 10;

  private static final long MIN_GAP_PERCENT = 25;

  private List<PartnershipFigures> all() {
    return comparison.partnerships();
  }

  private String topic(String name) {
    return name + ", " + comparison.years().label();
  }

  private static long number(Count count) {
    return count.value().orElse(0);
  }

  private static long percent(long part, long total) {
    return Math.round(100.0 * part / total);
  }

  private static String decisions(Count count) {
    if (count.equals(Count.exact(0))) {
      return "No reviews decided";
    }
    return count.withheld()
        ? Sentence.capitalise(count.text())
        : count.text() + Plural.choose(number(count), " decision", " decisions");
  }

  /** Drops the words that every partnership's name has, to fit beside a bar. */
  private static String label(PartnershipFigures figures) {
    return figures.name().replaceFirst("(?<=\\S) (Safeguarding|Partnership)\\b.*", "");
  }

  private Chart chart(
      String name,
      String headline,
      Optional<Plot> plot,
      List<String> columns,
      Function<PartnershipFigures, List<String>> cells,
      String note) {
    if (all().stream()
        .allMatch(
            figures -> figures.hasNoDecisions() && figures.undecided().equals(Count.exact(0)))) {
      return Chart.empty(topic(name), "No reviews in " + comparison.years().label(), "");
    }
    return new Chart(
        topic(name),
        headline,
        plot,
        Stream.concat(Stream.of("Partnership"), columns.stream()).toList(),
        all().stream()
            .map(
                figures ->
                    Stream.concat(Stream.of(figures.name()), cells.apply(figures).stream())
                        .toList())
            .toList(),
        note);
  }

  Chart outcomes() {
    List<String> categories =
        all().stream()
            .flatMap(figures -> figures.outcomes().entrySet().stream())
            .filter(outcome -> !outcome.getValue().equals(Count.exact(0)))
            .map(Map.Entry::getKey)
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList();
    List<StackedBars.Bar> bars =
        all().stream().map(figures -> outcomeBar(figures, categories)).toList();
    List<LegendEntry> legend =
        IntStream.range(0, categories.size())
            .mapToObj(
                series ->
                    new LegendEntry(
                        PartnershipFigures.outcomeLabel(categories.get(series)),
                        TONES.get(series % TONES.size())))
            .toList();
    return chart(
        Sentence.capitalise(comparison.concept()) + " outcomes",
        outlier().orElseGet(this::total),
        categories.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new StackedBars(legend, bars, StackedBars.Scale.SHARES, "Share of decisions")),
        Stream.concat(
                legend.stream().map(LegendEntry::label),
                Stream.of("Decisions", "Of which imported", "Awaiting a decision"))
            .toList(),
        figures ->
            Stream.concat(
                    categories.stream().map(category -> outcome(figures, category)),
                    Stream.of(figures.decided(), figures.imported(), figures.undecided()))
                .map(Count::text)
                .toList(),
        "Numbers are small, so interpret with care.");
  }

  private static StackedBars.Bar outcomeBar(PartnershipFigures figures, List<String> categories) {
    Count decided = figures.decided();
    List<StackedBars.Part> parts =
        IntStream.range(0, categories.size())
            .mapToObj(series -> share(series, outcome(figures, categories.get(series)), decided))
            .toList();
    return new StackedBars.Bar(label(figures), decisions(decided), parts)
        .outOf((double) number(decided));
  }

  private static Count outcome(PartnershipFigures figures, String category) {
    return figures.outcomes().getOrDefault(category, Count.exact(0));
  }

  private static StackedBars.Part share(int series, Count part, Count total) {
    return part.withheld() || number(total) == 0
        ? part.toPart(series)
        : new StackedBars.Part(
            series, (double) number(part), percent(number(part), number(total)) + "%");
  }

  private String total() {
    if (all().stream().anyMatch(figures -> figures.decided().withheld())) {
      return "Some numbers of decisions are withheld";
    }
    return decisions(
            Count.exact(all().stream().mapToLong(figures -> number(figures.decided())).sum()))
        + Plural.choose(all().size(), "", " in " + all().size() + " partnerships");
  }

  /** Describes the outcome that one partnership chooses most in excess of the others. */
  private Optional<String> outlier() {
    if (onScreen.stream()
        .anyMatch(
            figures ->
                figures.decided().withheld()
                    || figures.outcomes().values().stream().anyMatch(Count::withheld))) {
      return Optional.empty();
    }
    List<String> categories =
        onScreen.stream()
            .flatMap(figures -> figures.outcomes().keySet().stream())
            .filter(category -> !category.isEmpty())
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList();
    Optional<String> headline = Optional.empty();
    long widest = MIN_GAP_PERCENT - 1;
    long decided = onScreen.stream().mapToLong(figures -> number(figures.decided())).sum();
    for (String category : categories) {
      long chosen =
          onScreen.stream().mapToLong(figures -> number(outcome(figures, category))).sum();
      for (int index = 0; index < onScreen.size(); index++) {
        PartnershipFigures figures = onScreen.get(index);
        long own = number(figures.decided());
        if (own < MIN_DECISIONS || decided - own < MIN_DECISIONS) {
          continue;
        }
        long here = percent(number(outcome(figures, category)), own);
        long elsewhere = percent(chosen - number(outcome(figures, category)), decided - own);
        if (here - elsewhere > widest) {
          widest = here - elsewhere;
          headline = describeOutlier(all().get(index), category, here, elsewhere);
        }
      }
    }
    return headline;
  }

  /** The share elsewhere is left out if it would reveal the sum of withheld numbers. */
  private Optional<String> describeOutlier(
      PartnershipFigures outlier, String category, long here, long elsewhere) {
    Predicate<PartnershipFigures> shown =
        figures -> !outcome(figures, category).withheld() && !figures.decided().withheld();
    if (!shown.test(outlier)) {
      return Optional.empty();
    }
    return Optional.of(
        label(outlier)
            + " chose "
            + Sentence.uncapitalise(PartnershipFigures.outcomeLabel(category))
            + " in "
            + here
            + "% of decisions"
            + (all().stream().allMatch(shown) ? ", against " + elsewhere + "% elsewhere" : ""));
  }

  /**
   * Returns the figures, as shown here, of the partnership that has the highest score on screen.
   */
  private Optional<PartnershipFigures> highest(
      Predicate<PartnershipFigures> eligible, ToLongFunction<PartnershipFigures> score) {
    return IntStream.range(0, onScreen.size())
        .boxed()
        .filter(index -> eligible.test(onScreen.get(index)))
        .max(Comparator.comparingLong(index -> score.applyAsLong(onScreen.get(index))))
        .map(all()::get);
  }

  Chart decisions() {
    return chart(
        "Time to decide",
        latest(
            PartnershipFigures::decisions,
            " missed its own limit in ",
            " decisions",
            "No decision missed its limit"),
        Optional.of(
            all().stream().allMatch(PartnershipFigures::exact)
                ? dots()
                : timeliness(PartnershipFigures::decisions, "Share of measured decisions")),
        List.of("Own limit", "On time", "Late", "Not measured", "Median calendar days"),
        figures ->
            List.of(
                figures
                    .limit()
                    .map(limit -> limit.length() + " " + limit.unit())
                    .orElse(noLimit(figures)),
                figures.decisions().onTime().text(),
                figures.decisions().late().text(),
                figures.decisions().unmeasured().text(),
                figures.toDecision().text()),
        "A decision is measured once every step under its limit is done.");
  }

  private static String noLimit(PartnershipFigures figures) {
    if (figures.hasNoDecisions()) {
      return "No reviews";
    }
    return figures.decided().equals(Count.WITHHELD) ? "Withheld" : "Not set";
  }

  private Plot dots() {
    List<String> units =
        all().stream()
            .flatMap(figures -> figures.limit().stream())
            .map(PartnershipFigures.Limit::unit)
            .distinct()
            .toList();
    return new DotPlot(
        all().stream().map(ComparisonCharts::lane).toList(),
        units.size() == 1
            ? Sentence.capitalise(units.get(0)) + " taken"
            : "Time taken, in the units of each limit");
  }

  private static DotPlot.Lane lane(PartnershipFigures figures) {
    List<DotPlot.Dot> dots =
        figures.openable().stream()
            .filter(review -> review.decision().isPresent())
            .flatMap(review -> review.limit().flatMap(ComparisonCharts::dot).stream())
            .toList();
    String withoutLimit = figures.hasNoDecisions() ? "No reviews" : "Limit not set";
    return new DotPlot.Lane(
        label(figures),
        figures.decisions().text(),
        figures.limit().stream().mapToInt(PartnershipFigures.Limit::length).findFirst(),
        figures.limit().map(limit -> "Limit: " + limit.length()).orElse(withoutLimit),
        dots);
  }

  private static Optional<DotPlot.Dot> dot(FirstLimit limit) {
    return limit.met().map(met -> new DotPlot.Dot(met.used(), met.day().isAfter(limit.due())));
  }

  private Plot timeliness(
      Function<PartnershipFigures, PartnershipFigures.Timeliness> measure, String axis) {
    return new StackedBars(
        TIMELINESS,
        all().stream()
            .map(
                figures ->
                    new StackedBars.Bar(
                        label(figures),
                        measure.apply(figures).text(),
                        List.of(
                            measure.apply(figures).onTime().toPart(0),
                            measure.apply(figures).late().toPart(1))))
            .toList(),
        StackedBars.Scale.SHARES,
        axis);
  }

  /** Names the partnership with the largest share that was late. */
  private String latest(
      Function<PartnershipFigures, PartnershipFigures.Timeliness> measure,
      String verb,
      String noun,
      String ifNone) {
    Predicate<PartnershipFigures> shown =
        figures ->
            !measure.apply(figures).late().withheld()
                && !measure.apply(figures).onTime().withheld();
    ToLongFunction<PartnershipFigures> late = figures -> number(measure.apply(figures).late());
    ToLongFunction<PartnershipFigures> measured =
        figures -> late.applyAsLong(figures) + number(measure.apply(figures).onTime());
    Optional<PartnershipFigures> worst =
        highest(
                shown.and(figures -> late.applyAsLong(figures) > 0),
                figures -> percent(late.applyAsLong(figures), measured.applyAsLong(figures)))
            .filter(shown);
    if (worst.isPresent()) {
      return label(worst.get())
          + verb
          + late.applyAsLong(worst.get())
          + " of "
          + measured.applyAsLong(worst.get())
          + noun;
    }
    if (all().stream().anyMatch(figures -> measure.apply(figures).late().withheld())) {
      return "Some numbers of late" + noun + " are withheld";
    }
    if (all().stream().mapToLong(late).sum() > 0) {
      return "Some numbers of" + noun + " on time are withheld";
    }
    return all().stream().allMatch(shown) && all().stream().mapToLong(measured).sum() == 0
        ? "No" + noun + " can be measured yet"
        : ifNone;
  }

  private String slowestToPublish() {
    Predicate<PartnershipFigures> shown = figures -> figures.toPublication().median().isPresent();
    boolean anyWithheld =
        all().stream().anyMatch(figures -> figures.toPublication().reached().withheld());
    return highest(shown, figures -> figures.toPublication().median().getAsLong())
        .filter(shown)
        .map(
            figures ->
                label(figures)
                    + " typically publishes "
                    + figures.toPublication().median().getAsLong()
                    + " days after the referral"
                    + (all().stream().filter(shown).count() > 1 ? ", the longest shown" : ""))
        .orElse(
            anyWithheld
                ? "Some times to publication are withheld"
                : "No time to publication can be shown");
  }

  Chart reports() {
    List<BarGrid.Line> lines =
        all().stream()
            .filter(
                figures ->
                    figures.toSignOff().median().isPresent()
                        && figures.toPublication().median().isPresent())
            .map(
                figures ->
                    new BarGrid.Line(
                        label(figures),
                        List.of(figures.toSignOff().median(), figures.toPublication().median()),
                        false))
            .toList();
    return chart(
        "Time to sign-off and publication",
        slowestToPublish(),
        lines.isEmpty()
            ? Optional.empty()
            : Optional.of(new BarGrid(List.of("To sign-off", "To publication"), lines)),
        List.of("Median days to sign-off", "Median days to publication"),
        figures -> List.of(figures.toSignOff().text(), figures.toPublication().text()),
        "Median calendar days from the referral. Reports that have not reached that point are not counted."
            + (lines.isEmpty() || lines.size() == all().size()
                ? ""
                : " Partnerships without both figures are in the table only."));
  }

  Chart actions() {
    return chart(
        "Actions on time",
        latest(PartnershipFigures::actions, " was late with ", " actions", "No action was late"),
        Optional.of(timeliness(PartnershipFigures::actions, "Share of measured actions")),
        List.of("On time", "Late or overdue", "Not measured"),
        figures ->
            List.of(
                figures.actions().onTime().text(),
                figures.actions().late().text(),
                figures.actions().unmeasured().text()),
        "Actions that are not yet due, or have no dates, are not measured.");
  }
}
