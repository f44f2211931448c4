package org.candour.api.reviews.commission;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.commission.AssignedReview;

/** The reviews to which the caller is appointed as the reviewer. */
public record AssignedReviewsResponse(List<AssignedReview> reviews) implements JsonResponse {}
