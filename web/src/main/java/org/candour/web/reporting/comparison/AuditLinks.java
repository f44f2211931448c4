package org.candour.web.reporting.comparison;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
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

  /** Returns a link for each outcome that was chosen anywhere. */
  static Link[] ofOutcomes(Comparison comparison, ComparisonFilter filter) {
    return comparison.compared().stream()
        .flatMap(each -> each.outcomes().keySet().stream())
        .distinct()
        .sorted(Comparator.reverseOrder())
        .map(
            outcome -> link(PartnershipFigures.outcomeLabel(outcome), filter, Optional.of(outcome)))
        .toArray(Link[]::new);
  }

  /** Returns these links, and one to audit the late referrals if there are any. */
  static Link[] withLate(Link[] others, Comparison comparison, ComparisonFilter filter) {
    boolean late = comparison.compared().stream().anyMatch(each -> each.count(Measure.LATE) > 0);
    return Stream.concat(
            Stream.of(others),
            late ? Stream.of(link(Measure.LATE.label(), filter, Optional.empty())) : Stream.empty())
        .toArray(Link[]::new);
  }

  private static Link link(String label, ComparisonFilter filter, Optional<String> outcome) {
    return Link.to("Audit these cases: " + label, url(filter.query(), outcome));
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
