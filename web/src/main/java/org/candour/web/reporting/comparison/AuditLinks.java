package org.candour.web.reporting.comparison;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.figures.Measure;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** The links from the comparison's figures to the page that begins a joint audit. */
public final class AuditLinks {
  private static final String LATE = "late";
  private static final String OUTCOME = "outcome-";

  private AuditLinks() {}

  /** Returns the link for the outcome that leads the comparison. */
  static Optional<Link> leading(Comparison comparison, ComparisonFilter filter) {
    return comparison.leadingOutcome().map(outcome -> link("Audit these cases: ", outcome, filter));
  }

  /** Returns a link for each of the other outcomes that were chosen anywhere. */
  static List<Link> ofOtherOutcomes(Comparison comparison, ComparisonFilter filter) {
    Optional<String> leading = comparison.leadingOutcome();
    return comparison.compared().stream()
        .flatMap(each -> each.outcomes().keySet().stream())
        .distinct()
        .filter(outcome -> !leading.equals(Optional.of(outcome)))
        .sorted(Comparator.reverseOrder())
        .map(outcome -> link("Audit: ", outcome, filter))
        .toList();
  }

  /** Returns the link to audit the late referrals, if there are any. */
  static Optional<Link> ofLate(Comparison comparison, ComparisonFilter filter) {
    return comparison.compared().stream().anyMatch(each -> each.count(Measure.LATE) > 0)
        ? Optional.of(Link.to("Audit the late referrals", url(filter.query(), Optional.empty())))
        : Optional.empty();
  }

  private static Link link(String prefix, String outcome, ComparisonFilter filter) {
    return Link.to(
        prefix + PartnershipFigures.outcomeLabel(outcome),
        url(filter.query(), Optional.of(outcome)));
  }

  /**
   * Returns the page on which an audit of a figure begins.
   *
   * @param query the comparison's query string
   * @param outcome empty for the late referrals
   */
  public static String url(String query, Optional<String> outcome) {
    return "/scrutiny/joint"
        + query
        + "&figure="
        + Urls.encode(outcome.map(OUTCOME::concat).orElse(LATE));
  }

  /** Reads the figure in that URL. Anything but an outcome means the late referrals. */
  public static Optional<String> outcomeOf(String figure) {
    return Optional.of(figure)
        .filter(code -> code.startsWith(OUTCOME))
        .map(code -> code.substring(OUTCOME.length()));
  }
}
