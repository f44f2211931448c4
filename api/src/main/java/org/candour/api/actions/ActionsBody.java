package org.candour.api.actions;

import java.util.List;
import org.candour.api.json.JsonBody;
import org.candour.casework.actions.ActionView;
import org.candour.casework.request.Lists;

/** A page of actions across all cases, soonest due first. */
public record ActionsBody(List<ActionBody> actions, int page, int pages, long total)
    implements JsonBody {
  static ActionsBody of(Lists.Page<ActionView> page) {
    return new ActionsBody(
        page.rows().stream().map(ActionBody::of).toList(),
        page.number(),
        page.pages(),
        page.total());
  }
}
