package org.candour.api.cases;

import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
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
    String name,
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
        row.nameOr(typeName),
        row.phase() == ReviewProgressRow.Phase.COMPLETED,
        JsonResponse.nonEmpty(row.stage()),
        JsonResponse.nonEmpty(row.outcome()),
        JsonResponse.nonEmpty(row.outcomeName()),
        row.returnsRequested(),
        row.returnsReceived(),
        JsonResponse.nonEmpty(row.phaseName()),
        row.delay().map(DelayResponse::of));
  }
}
