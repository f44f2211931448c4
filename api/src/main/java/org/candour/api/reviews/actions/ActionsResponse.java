package org.candour.api.reviews.actions;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.request.ListRows;
import org.candour.application.reviews.actions.ActionView;

/** A page of actions across all cases, soonest due first. */
public record ActionsResponse(List<ActionResponse> actions, int page, int pages, long total)
    implements JsonResponse {
  static ActionsResponse of(ListRows.Page<ActionView> page) {
    return new ActionsResponse(
        page.rows().stream().map(ActionResponse::of).toList(),
        page.number(),
        page.pages(),
        page.total());
  }
}
