package org.candour.web.assurance.scrutiny;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.comparison.ScrutinyConcern;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Stage;
import org.candour.web.common.Link;
import org.candour.web.reporting.comparison.PartnershipComparisonPage;
import org.candour.web.reporting.comparison.ReportingPeriodChoice;

/**
 * View model of the reviews behind a partnership's figures.
 *
 * @param concerns a link for each concern to the reviews that have it; it has no URL if none does
 * @param period the period, worded to follow "received in"
 * @param activeFilter the label of the active filter; empty if there is none
 * @param spreadsheetUrl the URL of the spreadsheet download
 */
public record ScrutinyReviewsPage(
    List<Link> tabs,
    String period,
    List<Link> periods,
    List<Link> concerns,
    String activeFilter,
    List<Row> rows,
    String spreadsheetUrl) {
  public record Row(
      String reference,
      String href,
      String kind,
      String received,
      List<String> stages,
      List<String> concerns) {}

  static ScrutinyReviewsPage of(
      List<ReviewFigures> all,
      Caller caller,
      ReportingPeriodChoice period,
      List<Link> periods,
      String show) {
    String address = ScrutinyUrls.reviews(caller);
    Optional<ScrutinyConcern> concern = ScrutinyConcern.of(show);
    return new ScrutinyReviewsPage(
        ScrutinyUrls.tabs(caller, address),
        period.label(),
        periods,
        concerns(all, address, period, concern),
        concern.map(ScrutinyConcern::label).orElse(""),
        all.stream()
            .filter(r -> concern.map(c -> c.in(r) > 0).orElse(true))
            .sorted(Comparator.comparing(ReviewFigures::received).reversed())
            .map(r -> row(r, caller))
            .toList(),
        period.urlWith(
            ScrutinyUrls.figures(caller), "show", concern.map(ScrutinyConcern::code).orElse("")));
  }

  private static List<Link> concerns(
      List<ReviewFigures> all,
      String address,
      ReportingPeriodChoice period,
      Optional<ScrutinyConcern> chosen) {
    List<Link> links = new ArrayList<>();
    links.add(
        new Link(
            "All reviews (" + all.size() + ")",
            period.code().isEmpty() ? address : address + "?received=" + period.code(),
            chosen.isEmpty()));
    for (ScrutinyConcern concern : ScrutinyConcern.values()) {
      long reviews = all.stream().filter(r -> concern.in(r) > 0).count();
      links.add(
          new Link(
              concern.label() + " (" + reviews + ")",
              reviews == 0 ? "" : period.urlWith(address, "show", concern.code()),
              chosen.equals(Optional.of(concern))));
    }
    return links;
  }

  private static Row row(ReviewFigures review, Caller caller) {
    return new Row(
        review.reference(),
        ScrutinyUrls.caseUrl(caller, review.reference()),
        PartnershipComparisonPage.capitalise(review.concept()),
        LondonTime.format(review.received()),
        Arrays.stream(Stage.values())
            .map(
                s ->
                    Optional.ofNullable(review.days().get(s))
                        .map(ScrutinyReviewsPage::days)
                        .orElse(""))
            .toList(),
        Arrays.stream(ScrutinyConcern.values())
            .filter(c -> c.in(review) > 0)
            .map(c -> c.label() + ": " + c.in(review))
            .toList());
  }

  private static String days(long days) {
    return Plural.count(days, "day");
  }
}
