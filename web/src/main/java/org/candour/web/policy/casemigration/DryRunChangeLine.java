package org.candour.web.policy.casemigration;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.policy.casemigration.DryRunView;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;

/**
 * One change found by a dry run, with the cases affected.
 *
 * @param count the number of cases, as text
 * @param review the review type; empty for the case itself
 * @param more text giving the number of cases not listed; empty if all are
 */
public record DryRunChangeLine(
    String message,
    String count,
    String review,
    String rule,
    boolean overdue,
    List<CaseLine> cases,
    String more) {
  private static final int MAX_LISTED = 20;

  /** A case with its old and new deadlines. The URL is empty if the user has no access to it. */
  public record CaseLine(String reference, String href, String days) {}

  static DryRunChangeLine of(DryRunView.ChangeView changeView, String base) {
    int more = changeView.cases().size() - MAX_LISTED;
    return new DryRunChangeLine(
        changeView.describe(),
        cases(changeView.count()),
        changeView.review(),
        changeView.rule(),
        changeView.overdue(),
        Stream.concat(
                changeView.cases().stream()
                    .limit(MAX_LISTED)
                    .map(triedCase -> line(triedCase, base)),
                changeView.unnamed().stream().map(DryRunChangeLine::unnamed))
            .toList(),
        more > 0 ? "And " + more + " more. They are all listed below." : "");
  }

  /** Formats a number of cases. */
  static String cases(long count) {
    return Plural.count(count, "case");
  }

  private static CaseLine line(DryRunView.TriedCase triedCase, String base) {
    return new CaseLine(
        triedCase.reference(),
        base + "/cases/" + triedCase.reference(),
        days(triedCase.from(), triedCase.to()));
  }

  private static CaseLine unnamed(DryRunView.Unnamed unnamed) {
    return new CaseLine(
        cases(unnamed.cases()) + " that you cannot see", "", days(unnamed.from(), unnamed.to()));
  }

  private static String days(Optional<LocalDate> then, Optional<LocalDate> since) {
    String from = then.map(LondonTime::format).orElse("");
    String to = since.map(LondonTime::format).orElse("");
    if (from.isEmpty()) {
      return to;
    }
    return to.isEmpty() ? "was due by " + from : from + ", changing to " + to;
  }
}
