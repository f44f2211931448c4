package org.candour.deploy.simulation;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.figures.Measure;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ExceptionItem.Kind;
import org.candour.engine.summary.ReviewSummary;
import org.candour.web.assurance.scrutiny.ExceptionsPage;

/**
 * Compares the exceptions that pages show with the tally's late referrals, and with a recount of
 * each case's own exceptions.
 *
 * @param reviews those that the page covers
 */
record ShownExceptionChecks(Reading reading, List<ReviewSummary> reviews) {
  private static final Pattern FIRST_LIMIT = Pattern.compile("First time limit (\\d+)");

  void overview(PaperLayout paper) {
    List<List<String>> kinds = rows(paper, PaperBlock.Kind.EXCEPTION_KINDS);
    for (Kind kind : Kind.values()) {
      List<String> row =
          kinds.stream()
              .filter(cells -> cells.get(0).equals(kind.label()))
              .findFirst()
              .orElse(List.of(kind.label(), "0", ""));
      total(
          kind,
          kind == Kind.RETURN_LATE
              ? String.valueOf(Reading.sum(rows(paper, PaperBlock.Kind.LATE_RETURNS), 1))
              : row.get(1),
          row.get(2));
    }
  }

  private static List<List<String>> rows(PaperLayout paper, PaperBlock.Kind kind) {
    return paper.ofKind(kind).flatMap(block -> block.rows().stream()).toList();
  }

  /** Checks Compare's shares and the Exceptions page. */
  void comparison(Comparison comparison) {
    for (List<String> row : comparison.exceptions().rows()) {
      for (Kind kind : Kind.values()) {
        String share = row.get(comparison.exceptions().columns().indexOf(kind.label()));
        reading.expectEqual(
            "Reviews with " + kind,
            share.replaceFirst(".*, (\\d+) of .*", "$1").replace("Not measured", "0"),
            reviews.stream().filter(review -> arising(review, kind).findAny().isPresent()).count());
      }
    }
    for (ExceptionsPage.Kind shown : ExceptionsPage.of(comparison, List.of()).kinds()) {
      Kind kind =
          Stream.of(Kind.values())
              .filter(each -> each.code().equals(shown.id()))
              .findFirst()
              .orElseThrow();
      total(kind, shown.heading().substring(kind.label().length() + 2), shown.note());
    }
  }

  private void total(Kind kind, String shown, String detail) {
    reading.expectEqual(
        kind.label(),
        shown.replace("Not measured", "0"),
        reviews.stream().flatMap(review -> arising(review, kind)).count());
    if (kind == Kind.LIMIT_MISSED) {
      Matcher first = FIRST_LIMIT.matcher(detail);
      reading.expect(first.find() ? first.group(1) : "0", Measure.LATE);
    }
  }

  private Stream<ExceptionItem> arising(ReviewSummary review, Kind kind) {
    return review.exceptions().items().stream()
        .filter(item -> item.kind() == kind && reading.period().contains(item.arose()));
  }
}
