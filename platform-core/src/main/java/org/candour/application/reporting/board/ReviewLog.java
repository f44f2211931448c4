package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.figures.FigureQuery;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.Delay;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.reports.ReportSignOff;
import org.candour.engine.summary.ReviewSummary;

/**
 * The log of the reviews that were open at any time in a year, as far as the reader can open them.
 *
 * @param unopened how many more there are
 */
public record ReviewLog(
    Caller caller, ReportPeriod year, List<Entry> entries, int unopened, List<Total> totals) {

  public static final List<String> COLUMNS =
      List.of(
          "Reference",
          "Type",
          "Received",
          "Decided",
          "Outcome",
          "Endorsement",
          "First time limit",
          "Signed off",
          "Published",
          "Full review",
          "Delays");

  private static final int COLUMN_WIDTH = 28;

  /**
   * One review, with the answers of those who endorse its decision.
   *
   * @param fullReview its status as a full review, or "No" if it is not one
   * @param signedOffAgain when its report was last signed off, if it was corrected after the first
   *     time
   * @param openable whether the reader may open its page
   */
  public record Entry(
      ReviewSummary review,
      String endorsement,
      String fullReview,
      Optional<LocalDate> signedOffAgain,
      boolean openable,
      LocalDate today,
      ReportPeriod year) {

    /** The year's figures count the outcome that it had when the year ended. */
    private Optional<ReviewSummary.Decision> decision() {
      return review.decision().map(made -> made.asAt(year.last()));
    }

    /** Returns the day on which the outcome that it shows was chosen. */
    public Optional<LocalDate> decided() {
      return decision().flatMap(ReviewSummary.Decision::since);
    }

    private static String dated(String verb, ReviewSummary.Decision made) {
      return verb
          + made.since().map(day -> " on " + LondonTime.format(day)).orElse("")
          + ": "
          + made.label();
    }

    public String outcome() {
      return Stream.of(
              decision().map(ReviewSummary.Decision::label),
              decision()
                  .filter(made -> made.change().isPresent())
                  .map(made -> dated("First decided", made.asAt(LocalDate.MIN))),
              review
                  .decision()
                  .filter(latest -> !latest.since().equals(decided()))
                  .map(latest -> dated("Decided again", latest)),
              review
                  .route()
                  .passedOn()
                  .map(day -> "Passed to another area on " + LondonTime.format(day)))
          .flatMap(Optional::stream)
          .collect(Collectors.joining(". "));
    }

    public String timeliness() {
      return review
          .limit()
          .map(
              limit ->
                  limit
                      .onTime()
                      .map(onTime -> onTime ? "Met" : "Missed")
                      .orElseGet(() -> unmet(limit)))
          .orElse("Not set");
    }

    private String unmet(FirstLimit limit) {
      if (review.limitStoppedOn().isPresent()) {
        return review.limitMissedOn(today).isPresent() ? "Missed" : "Not measured";
      }
      return (limit.isOverdue(today) ? "Overdue: was due " : "Due ")
          + LondonTime.format(limit.due());
    }

    /**
     * Returns its values in the order of {@link #COLUMNS}: text, a date, or empty text for no date.
     */
    public List<Object> cells() {
      return List.of(
          review.reference(),
          review.name() + review.originNote(),
          review.referred(),
          day(decided()),
          outcome(),
          endorsement,
          timeliness(),
          signOffs(),
          review
              .route()
              .withdrawn()
              .<Object>map(day -> "Withdrawn on " + LondonTime.format(day))
              .orElse(day(review.published())),
          fullReview,
          review.delays().stream().map(Delay::periodText).collect(Collectors.joining("; ")));
    }

    private Object signOffs() {
      return review.signedOff().isPresent() && signedOffAgain.isPresent()
          ? LondonTime.format(review.signedOff().get())
              + ". Corrected and signed off again on "
              + LondonTime.format(signedOffAgain.get())
          : day(review.signedOff());
    }

    private static Object day(Optional<LocalDate> day) {
      return day.<Object>map(known -> known).orElse("");
    }
  }

  static ReviewLog of(RequestContext request, ReviewSummaries summaries, ReportPeriod year) {
    List<ReviewSummary> all =
        summaries.reviews().stream()
            .filter(
                review ->
                    !review.received().isAfter(year.last())
                        && review.ended().filter(year.first()::isAfter).isEmpty())
            .toList();
    Figures figures = Figures.of(request.framework(), summaries, year);
    List<Entry> entries =
        all.stream()
            .filter(summaries::canSee)
            .map(
                review ->
                    new Entry(
                        summaries.forDisplay(review),
                        endorsement(request, review),
                        fullReview(request, figures, review),
                        signedOffAgain(request, review),
                        summaries.canOpen(review),
                        summaries.day(),
                        year))
            .toList();
    return new ReviewLog(
        request.caller(),
        year,
        entries,
        all.size() - entries.size(),
        new FigureQuery(request).totals(figures, Measure.FOR_THE_BOARD));
  }

  /** Other reviews are signed off too, so this shows which rows the totals count. */
  private static String fullReview(RequestContext request, Figures figures, ReviewSummary review) {
    if (!figures.fullReviews().isStatutoryOrDiscretionary(review)) {
      return "No";
    }
    if (figures.isCountedJointly(review)) {
      return "Part of a joint review";
    }
    String missed =
        FullReviews.due(review, request.data())
            .filter(day -> DueDates.hasPassed(day, request.today()))
            .map(day -> ", was due " + LondonTime.format(day))
            .orElse("");
    Month yearBegins = figures.period().start().getMonth();
    return FullReviews.concluded(review)
        .map(
            day ->
                "Concluded in "
                    + ReportPeriod.containing(day, yearBegins, ReportPeriod.YEAR).label())
        .orElse(review.isRunning() ? "Under way" + missed : "Ended unfinished");
  }

  private static Optional<LocalDate> signedOffAgain(RequestContext request, ReviewSummary review) {
    if (review.imported() || review.signedOff().isEmpty()) {
      return Optional.empty();
    }
    return request
        .load(review.subject())
        .assessment()
        .review(review.review())
        .flatMap(status -> ReportSignOff.dayOfCorrection(status.type(), status.steps()));
  }

  private static String endorsement(RequestContext request, ReviewSummary review) {
    if (review.imported() || review.decision().isEmpty()) {
      return "";
    }
    return request.load(review.subject()).assessment().review(review.review()).stream()
        .flatMap(
            status ->
                status.steps().stream()
                    .filter(
                        step ->
                            OutsideApproval.repliedAt(status.type(), step.step().id()).isEmpty()))
        .filter(
            step ->
                step.step() instanceof Step.Endorsement
                    && step.state() != StepStatus.State.NOT_ASKED
                    && step.state() != StepStatus.State.WAITS)
        .map(step -> step.step().owner().name() + ": " + step.outcomeLabel().orElse("awaited"))
        .collect(Collectors.joining("; "));
  }

  public SpreadsheetDownload spreadsheet() {
    Set<String> dates = Set.of("Received", "Decided", "Signed off", "Published");
    List<SpreadsheetColumn> columns =
        COLUMNS.stream()
            .map(
                name ->
                    dates.contains(name)
                        ? SpreadsheetColumn.day(name)
                        : SpreadsheetColumn.text(name, COLUMN_WIDTH))
            .toList();
    return new SpreadsheetDownload(
        "Review log " + year.label() + " (" + caller.framework().name() + ")",
        workbook -> {
          workbook.sheet(
              "Reviews",
              columns,
              sheet -> {
                for (Entry entry : entries) {
                  sheet.row(entry.cells().toArray());
                }
              });
          workbook.sheet(
              "Totals",
              List.of(
                  SpreadsheetColumn.text("Measure", COLUMN_WIDTH),
                  SpreadsheetColumn.number("Number"),
                  SpreadsheetColumn.text("How it is counted", 4 * COLUMN_WIDTH)),
              sheet -> {
                for (Total total : totals) {
                  sheet.row(
                      total.measure().fullLabel(), total.count(), total.measure().definition());
                }
              });
          workbook.sheet(
              "About",
              List.of(SpreadsheetColumn.text("What is left out", 4 * COLUMN_WIDTH)),
              sheet -> sheet.row(coverage()));
        });
  }

  /** Says what the log leaves out. */
  public String coverage() {
    return unopened == 0
        ? "Every review that was open in the year is listed."
        : "Counted but not listed: " + Plural.count(unopened, "review") + " that you cannot open.";
  }
}
