package org.candour.application.reporting.exceptions;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.late.Boards;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.engine.summary.ReviewSummary;

/**
 * Lists the exceptions that are new to the board, reading the same number of closed cases however
 * many there are. As on the late list, a case that is closed to the reader is left out.
 */
public record ExceptionQuery(RequestContext request) {

  /** Returns empty while the reader is auditing blind, because exceptions reveal outcomes. */
  public Optional<ExceptionList> sinceBoardMet() {
    return sinceBoardMet(new ReviewSummaryQuery(request).readActive());
  }

  /** Returns the same to a caller who has already read at least the active cases. */
  public Optional<ExceptionList> sinceBoardMet(ReviewSummaries active) {

    ReviewSummaryQuery query = new ReviewSummaryQuery(request);
    if (query.isAuditingBlind()) {
      return Optional.empty();
    }
    Optional<LocalDate> met = Boards.lastMeeting(request);
    LocalDate since = met.orElse(LocalDate.EPOCH);
    Set<String> closed = new HashSet<>(query.conflicts());
    active.reviews().stream()
        .filter(review -> active.access(review) == ReviewSummaries.Access.CONFLICT)
        .forEach(review -> closed.add(review.subject()));
    ReviewSummaries summaries =
        active.with(query.readNewestExceptions(since, ExceptionList.MAX_ROWS + 1 + closed.size()));
    List<ReviewSummary> named =
        summaries.reviews().stream()
            .filter(ReviewSummary::isInCase)
            .filter(review -> summaries.access(review) != ReviewSummaries.Access.CONFLICT)
            .filter(review -> isNew(review.exceptions().lastNamed(), since))
            .sorted(
                Comparator.comparing(
                        (ReviewSummary review) -> review.exceptions().lastNamed().orElseThrow())
                    .thenComparing(ReviewSummary::subject)
                    .reversed())
            .toList();
    return Optional.of(
        new ExceptionList(
            met,
            named.stream()
                .limit(ExceptionList.MAX_ROWS)
                .map(review -> row(review, summaries, since))
                .toList(),
            named.size() > ExceptionList.MAX_ROWS));
  }

  /** What is recorded on the day of a meeting may have missed its paper. */
  private static boolean isNew(Optional<LocalDate> named, LocalDate since) {
    return named.filter(day -> !day.isBefore(since)).isPresent();
  }

  private ExceptionList.Row row(ReviewSummary review, ReviewSummaries summaries, LocalDate since) {
    return new ExceptionList.Row(
        summaries.nameOf(review),
        review.reference(),
        Optional.of(review.path()).filter(any -> summaries.canOpen(review)),
        review.exceptions().items().stream()
            .filter(item -> isNew(item.namedFrom(), since))
            .map(item -> ExceptionLine.of(item, request.framework()))
            .toList());
  }
}
