package org.candour.web.moves;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.moves.TrialView;
import org.candour.time.Civil;

/**
 * One change found by a dry run, with the cases affected.
 *
 * @param count the number of cases, as text
 * @param review the review type; empty for the case itself
 * @param more text giving the number of cases not listed; empty if all are
 */
public record ChangeLine(
    String says,
    String count,
    String review,
    String rule,
    boolean overdue,
    List<CaseLine> cases,
    String more) {
  private static final int NAMED = 20;

  /** A case with its old and new deadlines. The URL is empty if the user has no access to it. */
  public record CaseLine(String reference, String href, String days) {}

  static ChangeLine of(TrialView.ChangeView its, String base) {
    int more = its.cases().size() - NAMED;
    return new ChangeLine(
        its.says(),
        cases(its.count()),
        its.review(),
        its.rule(),
        its.overdue(),
        Stream.concat(
                its.cases().stream().limit(NAMED).map(one -> line(one, base)),
                its.unnamed().stream().map(ChangeLine::unnamed))
            .toList(),
        more > 0 ? "And " + more + " more. All are in the list below." : "");
  }

  /** Formats a number of cases. */
  static String cases(long count) {
    return count == 1 ? "1 case" : count + " cases";
  }

  private static CaseLine line(TrialView.TriedCase one, String base) {
    return new CaseLine(
        one.reference(), base + "/cases/" + one.reference(), days(one.from(), one.to()));
  }

  private static CaseLine unnamed(TrialView.Unnamed some) {
    return new CaseLine(
        cases(some.cases()) + " that you cannot open", "", days(some.from(), some.to()));
  }

  private static String days(Optional<LocalDate> then, Optional<LocalDate> since) {
    String from = then.map(Civil::words).orElse("");
    String to = since.map(Civil::words).orElse("");
    return from.isEmpty()
        ? to
        : to.isEmpty() ? "was due by " + from : from + ", from then on " + to;
  }
}
