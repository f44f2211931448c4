package org.candour.api.cases;

import java.util.Optional;
import org.candour.application.common.store.ReviewProgressRow;

/**
 * The stage and outcome of a review, in a list.
 *
 * @param stage absent if the review is completed or its framework has no stages
 */
public record ReviewProgressResponse(
    String review,
    String type,
    String typeName,
    boolean completed,
    Optional<String> stage,
    Optional<String> outcome,
    Optional<String> outcomeLabel,
    int returnsRequested,
    int returnsReceived,
    Optional<String> phase,
    Optional<DelayResponse> delay) {

  public static ReviewProgressResponse of(ReviewProgressRow row, String typeName) {
    return new ReviewProgressResponse(
        row.review(),
        row.type(),
        typeName,
        row.phase() == ReviewProgressRow.Phase.COMPLETED,
        present(row.stage()),
        present(row.outcome()),
        present(row.outcomeName()),
        row.returnsRequested(),
        row.returnsReceived(),
        present(row.phaseName()),
        row.delay().map(DelayResponse::of));
  }

  public static Optional<String> present(String text) {
    return Optional.of(text).filter(value -> !value.isEmpty());
  }
}
