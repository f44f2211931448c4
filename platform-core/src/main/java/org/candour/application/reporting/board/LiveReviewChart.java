package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.chart.LegendEntry;
import org.candour.document.write.chart.StackedBars;
import org.candour.document.write.chart.Tone;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.ReviewPhase;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.summary.ReviewSummary;

/** Charts each live full review that the reader can open, by phase and against its target. */
record LiveReviewChart(RequestContext request, Figures figures, ReviewSummaries reader) {

  private static final String TOPIC = "Full reviews";
  private static final String FIRST_PHASE = "Setting up";
  private static final int MAX_BARS = 12;
  private static final double DAYS_IN_MONTH = 30.44;
  private static final List<Tone> TONES =
      List.of(Tone.MIST, Tone.SKY, Tone.BLUE, Tone.NAVY, Tone.GREY, Tone.REST, Tone.CREAM);

  Chart chart() {
    if (new ReviewSummaryQuery(request).isAuditingBlind()) {
      return Chart.empty(TOPIC, "Hidden during your blind audit", Measure.HIDDEN_WHILE_BLIND);
    }
    List<CountedRow> underWay = figures.rows(Measure.REVIEWS_UNDER_WAY);
    String definition = Measure.REVIEWS_UNDER_WAY.definition();
    if (figures.day().isBefore(today())) {
      return Chart.empty(
          TOPIC,
          fullReviews(underWay)
              + Plural.choose(underWay.size(), " was", " were")
              + " under way on "
              + LondonTime.format(figures.day()),
          definition);
    }
    List<ReviewSummary> toPublish = awaitingPublication();
    String headline =
        headline(underWay)
            + (toPublish.isEmpty()
                ? ""
                : ". "
                    + Plural.count(toPublish.size(), "signed-off report")
                    + Plural.choose(toPublish.size(), " awaits", " await")
                    + " publication");
    List<CountedRow> open =
        Stream.concat(underWay.stream().map(CountedRow::review), toPublish.stream())
            .filter(reader::canOpen)
            .map(review -> new CountedRow(review, FullReviews.begun(review)))
            .sorted(Comparator.comparing(CountedRow::day))
            .toList();
    int closed = underWay.size() + toPublish.size() - open.size();
    String note =
        definition
            + (closed > 0
                ? " Not drawn: " + Plural.count(closed, "review") + " that you cannot open."
                : CountedRow.people(underWay, "under way").map(" "::concat).orElse(""));
    return open.isEmpty() ? Chart.empty(TOPIC, headline, note) : drawn(headline, open, note);
  }

  /** These have concluded, but still have a clock running. */
  private List<ReviewSummary> awaitingPublication() {
    return figures.reviews().stream()
        .filter(
            review ->
                review.signedOff().isPresent()
                    && review.published().isEmpty()
                    && target(review).isPresent())
        .filter(figures.fullReviews()::isStatutoryOrDiscretionary)
        .toList();
  }

  private Chart drawn(String headline, List<CountedRow> open, String counted) {
    List<String> phases = new ArrayList<>(List.of(FIRST_PHASE));
    List<CountedRow> drawn = open.stream().limit(MAX_BARS).toList();
    Map<String, CaseListings.Listed> cases =
        request.listings().of(drawn.stream().map(row -> row.review().subject()).toList());
    List<StackedBars.Bar> bars = drawn.stream().map(row -> bar(row, cases, phases)).toList();
    String note =
        counted
            + (bars.stream().anyMatch(bar -> bar.target().isPresent())
                ? " A dashed line marks each review’s own target."
                : " No target is set.")
            + (open.size() > MAX_BARS
                ? " The " + MAX_BARS + " oldest are drawn, and the table has the rest."
                : "");
    List<LegendEntry> legend =
        IntStream.range(0, phases.size())
            .mapToObj(phase -> new LegendEntry(phases.get(phase), TONES.get(phase % TONES.size())))
            .toList();
    return new Chart(
        TOPIC,
        headline,
        Optional.of(
            new StackedBars(
                legend, bars, StackedBars.Scale.MEASURED, "Months since the decision to review")),
        List.of("Review", "Phase", "Months", "Target"),
        open.stream()
            .map(
                row ->
                    List.of(
                        row.review().reference(),
                        row.review()
                                .position()
                                .map(ReviewSummary.Position::phase)
                                .filter(phase -> !phase.equals(row.review().typeName()))
                                .orElse(
                                    row.review().position().isPresent()
                                        ? FIRST_PHASE
                                        : row.review().typeName())
                            + row.review().originNote(),
                        String.format(Locale.UK, "%.1f", months(row.day(), today())),
                        target(row.review()).map(LondonTime::format).orElse("Not set")))
            .toList(),
        note);
  }

  private String headline(List<CountedRow> underWay) {
    List<LocalDate> targets =
        underWay.stream().flatMap(row -> target(row.review()).stream()).toList();
    long late = targets.stream().filter(today()::isAfter).count();
    if (late > 0) {
      return late
          + " of "
          + fullReviews(underWay)
          + Plural.choose(late, " is past its target", " are past their targets");
    }
    return fullReviews(underWay)
        + Plural.choose(underWay.size(), " is", " are")
        + " under way"
        + (!targets.isEmpty() && targets.size() == underWay.size() ? ", within target" : "");
  }

  private static String fullReviews(List<CountedRow> rows) {
    return rows.isEmpty() ? "No full reviews" : Plural.count(rows.size(), "full review");
  }

  private StackedBars.Bar bar(
      CountedRow row, Map<String, CaseListings.Listed> cases, List<String> legend) {
    List<ReviewPhase> phases = phases(row, cases);
    List<StackedBars.Part> parts = new ArrayList<>();
    for (int index = 0; index < phases.size(); index++) {
      ReviewPhase phase = phases.get(index);
      double length =
          months(phase.from(), index + 1 < phases.size() ? phases.get(index + 1).from() : today());
      if (length > 0 || index + 1 == phases.size()) {
        if (!legend.contains(phase.name())) {
          legend.add(phase.name());
        }
        parts.add(new StackedBars.Part(legend.indexOf(phase.name()), length, ""));
      }
    }
    Optional<LocalDate> target = target(row.review());
    long over = target.map(due -> ChronoUnit.DAYS.between(due, today())).orElse(0L);
    return new StackedBars.Bar(
        row.review().reference(),
        phases.get(phases.size() - 1).name(),
        parts,
        target.stream().mapToDouble(due -> months(row.day(), due)).findFirst(),
        overrun(over));
  }

  private static String overrun(long days) {
    if (days <= 0) {
      return "";
    }
    return (days < 14 ? Plural.count(days, "day") : Plural.count(days / 7, "week")) + " over";
  }

  /** Returns the phases reached since the decision, each from the day that its step opened. */
  private List<ReviewPhase> phases(CountedRow row, Map<String, CaseListings.Listed> cases) {
    if (row.review().imported()) {
      return List.of(new ReviewPhase("Phase not recorded", row.day()));
    }
    List<ReviewPhase> phases = new ArrayList<>(List.of(new ReviewPhase(FIRST_PHASE, row.day())));
    List<ReviewPhase> reached =
        Stream.ofNullable(cases.get(row.review().subject()))
            .flatMap(
                listed ->
                    listed
                        .listing()
                        .phases()
                        .getOrDefault(row.review().review(), List.of())
                        .stream())
            .map(phase -> new ReviewPhase(shortName(phase.name()), phase.from()))
            .filter(phase -> !phase.from().isBefore(row.day()) && !phase.from().isAfter(today()))
            .sorted(Comparator.comparing(ReviewPhase::from))
            .toList();
    for (ReviewPhase phase : reached) {
      if (!phase.name().equals(phases.get(phases.size() - 1).name())) {
        phases.add(phase);
      }
    }
    return phases;
  }

  /** A phase is usually named after its review, as in "Full review, drafting". */
  private static String shortName(String phase) {
    return Sentence.capitalise(phase.substring(phase.lastIndexOf(',') + 1).strip());
  }

  /**
   * A clock that ran out before the review began, or counts working days, belongs to the referral.
   */
  private static Optional<LocalDate> target(ReviewSummary review) {
    return review
        .position()
        .flatMap(ReviewSummary.Position::clock)
        .filter(clock -> clock.unit() != StatutoryClock.Unit.WORKING_DAY)
        .map(ClockSnapshot::due)
        .filter(FullReviews.begun(review)::isBefore);
  }

  private LocalDate today() {
    return reader.day();
  }

  private static double months(LocalDate from, LocalDate to) {
    return ChronoUnit.DAYS.between(from, to) / DAYS_IN_MONTH;
  }
}
