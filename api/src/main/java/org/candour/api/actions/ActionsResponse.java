package org.candour.api.actions;

import java.util.List;
import org.candour.api.json.JsonResponse;
import org.candour.application.actions.ActionView;
import org.candour.application.request.ListRows;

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
