package org.candour.application.reporting.periodreports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.periodreports.ReportTable.Layout;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.assessment.Delay;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.RecommendationSummary;
import org.candour.engine.summary.ReviewSummary;

/** Builds a section's lists of reviews. They give months, not days, and no case references. */
record ReviewLists(DraftContext draft, PeriodReportTemplate.Section section, Figures figures) {
  /** Begins the headline's last sentence, which heads the reviews published after the period. */
  static final String ALSO_DESCRIBED = ". We also describe ";

  /** The first line of a review's findings, if its recommendations stand in for them. */
  static final String RECOMMENDED = "What we recommended.";

  private static final String REVIEW = "Review";
  private static final int EXAMPLE_ACTIONS = 3;

  /**
   * Includes a review that concluded in the period, or was under way at its end, and was published
   * later. Its findings are owed now.
   */
  ReportTable published() {
    List<CountedRow> inPeriod = figures.rows(Measure.REVIEWS_PUBLISHED);
    List<CountedRow> since =
        Stream.of(Measure.REVIEWS_CONCLUDED, Measure.REVIEWS_UNDER_WAY)
            .flatMap(measure -> figures.rows(measure).stream())
            .filter(row -> row.review().published().isEmpty() && isPublished(row))
            .sorted(
                Comparator.comparing(
                    row -> draft.quotations.publishedOn(row.review()).orElseThrow()))
            .toList();
    TableDraft table =
        table("published reviews", "Reviews published")
            .columns(REVIEW, "Published", "Findings", "Progress", "Actions completed")
            .ifEmpty("No reviews were published.");
    Stream.concat(inPeriod.stream().sorted(Comparator.comparing(CountedRow::day)), since.stream())
        .forEach(row -> addPanel(table, row));
    if (inPeriod.isEmpty()) {
      return table.list(
          "We have published "
              + PolicyWords.countFullReviews(since)
              + " since "
              + LondonTime.format(draft.asAt())
              + unlessNamed(since),
          Layout.PANELS);
    }

    table.emphasising(since.isEmpty() ? 0 : inPeriod.size());
    return table.list(
        "We published "
            + PolicyWords.countFullReviews(inPeriod)
            + draft.withdrawals(inPeriod).map(". "::concat).orElse("")
            + unlessNamed(inPeriod)
            + alsoDescribed(since),
        Layout.PANELS);
  }

  private String alsoDescribed(List<CountedRow> since) {
    return since.isEmpty()
        ? ""
        : ALSO_DESCRIBED
            + Plural.count(since.size(), "review")
            + " published since "
            + LondonTime.format(draft.asAt());
  }

  /** A review that was published after the period is not said to have done nothing within it. */
  private void addPanel(TableDraft table, CountedRow row) {
    ReviewSummary review = row.review();
    String label = draft.quotations.label(review);
    List<String> findings = draft.quotations.findings(review);
    if (findings.isEmpty() && draft.withdrawnOn(review).isEmpty()) {
      draft.gap(section, "“" + label + "” has no findings or recommendations that can be quoted.");
    }
    warnIfImported(draft, section, review);
    List<ActionSummary> plan = draft.wholePlan(review);
    int done = (int) plan.stream().filter(ActionSummary::isDone).count();
    table.line(
        List.of(row),
        label,
        draft
            .quotations
            .publishedOn(review)
            .map(ReportPeriod::monthOf)
            .orElse(
                ReportPeriod.monthOf(row.day())
                    + draft
                        .withdrawnOn(review)
                        .map(day -> ", withdrawn " + ReportPeriod.monthOf(day))
                        .orElse(", to agencies only")),
        String.join("\n", findings),
        plan.isEmpty() || (done == 0 && review.published().isEmpty())
            ? ""
            : "By "
                + LondonTime.format(draft.asAt())
                + ", we had completed "
                + Headlines.share(done, plan.size(), "action"),
        review.actions().stream()
            .filter(ActionSummary::isDone)
            .flatMap(action -> draft.quotations.action(review, action.id()).stream())
            .limit(EXAMPLE_ACTIONS)
            .collect(Collectors.joining("\n")));
  }

  ReportTable concluded() {
    List<CountedRow> rows = figures.rows(Measure.REVIEWS_CONCLUDED);
    TableDraft table =
        table("concluded reviews", "Reviews concluded")
            .columns(REVIEW, "Concluded")
            .ifEmpty("No reviews were concluded.");
    rows.forEach(
        row ->
            table.line(
                List.of(row),
                draft.quotations.label(row.review()),
                ReportPeriod.monthOf(row.day())));
    boolean unpublished = rows.stream().anyMatch(row -> !isPublished(row) && !isWithdrawn(row));
    if (unpublished) {
      draft.gap(
          section,
          "The findings of unpublished reviews are not quoted. Summarise what can be made public in the section’s text.");
    }
    boolean repeatsPanels =
        !unpublished && reviews(rows).equals(reviews(figures.rows(Measure.REVIEWS_PUBLISHED)));
    return table.list(
        "We concluded " + PolicyWords.countFullReviews(rows) + unlessNamed(rows),
        repeatsPanels ? Layout.OMITTED : Layout.SENTENCE);
  }

  private String unlessNamed(List<CountedRow> rows) {
    return PolicyWords.areNamed(rows) ? "" : nonStatutory(rows);
  }

  private String nonStatutory(List<CountedRow> rows) {
    return new PolicyWords(figures).nonStatutory(rows).map(". "::concat).orElse("");
  }

  private static Set<ReviewSummary> reviews(List<CountedRow> rows) {
    return rows.stream().map(CountedRow::review).collect(Collectors.toSet());
  }

  ReportTable open() {
    TableDraft table =
        table("open reviews", "Reviews open at the end of the period")
            .columns(REVIEW, "Begun")
            .ifEmpty("No reviews were open.");
    List<CountedRow> rows = figures.rows(Measure.REVIEWS_UNDER_WAY);
    rows.forEach(
        row ->
            table.line(
                List.of(row),
                figures.fullReviews().name(row.review()),
                ReportPeriod.monthOf(FullReviews.begun(row.review()))));
    int late = figures.fullReviewsPastDate(draft.request.data()).size();
    return table.list(
        Headlines.onDay(draft.asAt())
            + Headlines.were(rows.size(), "review")
            + " under way"
            + (late == 0 ? "" : ", of which " + late + " had missed the date set for completion")
            + nonStatutory(rows),
        Layout.SENTENCE);
  }

  /** Counts the reviews that were held up in the period, each by its latest kind of delay. */
  ReportTable delayed() {
    Map<DelayKind, List<CountedRow>> byKind = new EnumMap<>(DelayKind.class);
    for (ReviewSummary review : figures.reviews()) {
      review.delays().stream()
          .filter(delay -> delay.ended().filter(draft.period.first()::isAfter).isEmpty())
          .max(Comparator.comparing(Delay::since))
          .ifPresent(
              delay ->
                  byKind
                      .computeIfAbsent(delay.kind(), kind -> new ArrayList<>())
                      .add(new CountedRow(review, delay.since())));
    }
    TableDraft table =
        table("delayed reviews", "Reviews delayed")
            .columns("Reason", "Reviews")
            .ifEmpty("No reviews were delayed.");
    List<String> clauses = new ArrayList<>();
    byKind.forEach(
        (kind, rows) -> {
          table.count(kind.label(), rows);
          clauses.add(were(rows) + " " + Sentence.uncapitalise(kind.statusText()));
        });
    List<CountedRow> waiting =
        CountedRow.dated(
            figures.reviews(), draft.period, review -> review.delay().map(any -> draft.asAt()));
    return table.figures(
        "During the period, "
            + Sentence.and(clauses)
            + ". "
            + Headlines.onDay(draft.asAt())
            + were(waiting)
            + " still delayed",
        Layout.SENTENCE);
  }

  /** Such as "1 review and 1 referral were", since only a full review is listed as under way. */
  private String were(List<CountedRow> rows) {
    List<CountedRow> others =
        CountedRow.matching(
            rows, row -> !figures.fullReviews().isStatutoryOrDiscretionary(row.review()));
    int full = rows.size() - others.size();
    return others.isEmpty()
        ? Headlines.were(full, "review")
        : (full == 0 ? "" : Plural.count(full, "review") + " and ")
            + PolicyWords.count(others)
            + Plural.choose(rows.size(), " was", " were");
  }

  ReportTable declined() {
    TableDraft table =
        table("recommendations not acted on", "Recommendations not acted on")
            .columns(REVIEW, "Recommendation", "Reason");
    int declined = 0;
    for (ReviewSummary review : figures.reviews()) {
      for (RecommendationSummary made : review.recommendations()) {
        if (draft.period.contains(made.declined())) {
          declined++;
          addDeclined(table, review, made);
        }
      }
    }
    if (declined == 0) {
      table.ifEmpty("There were none.");
    } else if (declined > table.size()) {
      table.note("Recommendations are quoted only from published reviews.");
      draft.gap(
          section,
          "A recommendation from an unpublished review was not accepted. Give the reason in the section’s text.");
    }
    return table.list(
        "We decided not to act on " + Plural.count(declined, "recommendation"), Layout.STANDARD);
  }

  private void addDeclined(TableDraft table, ReviewSummary review, RecommendationSummary made) {
    CountedRow row = new CountedRow(review, made.declined().orElseThrow());
    if (isPublished(row)) {
      table.line(
          List.of(row),
          draft.quotations.label(review),
          draft.quotations.recommendation(review, made.id()).orElse("Not quoted"),
          draft.quotations.response(review, made.id()).orElse("Not quoted"));
    }
  }

  private boolean isWithdrawn(CountedRow row) {
    return draft.withdrawnOn(row.review()).isPresent();
  }

  private boolean isPublished(CountedRow row) {
    return draft.quotations.publishedOn(row.review()).isPresent();
  }

  /** Imported history has no personal details that its text could be searched for. */
  static void warnIfImported(
      DraftContext draft, PeriodReportTemplate.Section section, ReviewSummary review) {
    if (review.imported()) {
      draft.gap(
          section,
          "Text from imported reviews has not been searched for the names of their own subjects. Check that it identifies no one before you send the report.");
    }
  }

  private TableDraft table(String name, String title) {
    return new TableDraft(draft, section, name, title);
  }
}
