package org.candour.api.commission;

import java.util.List;
import org.candour.api.json.JsonResponse;
import org.candour.application.commission.AssignedReview;

/** The reviews to which the caller is appointed as the reviewer. */
public record AssignedReviewsResponse(List<AssignedReview> reviews) implements JsonResponse {}
