package org.candour.application.meetings.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;

/**
 * Reads every version of a meeting's minutes as the user may see it. The caller logs the access.
 */
public record MinutesReader(RequestContext request) {
  /** The versions that the user may read, the newest first. */
  public List<MinutesView> versions(String body, String meeting) {
    MinutesViewBuilder views =
        new MinutesViewBuilder(request, body, meeting, RestrictedMinutes.WITHHELD);
    List<MinutesView> versions = new ArrayList<>();
    Optional<MinutesView> newest = views.of(Optional.empty()).filter(view -> view.version() > 0);
    newest.ifPresent(versions::add);
    for (int earlier = newest.map(MinutesView::version).orElse(0) - 1; earlier > 0; earlier--) {
      views.of(Optional.of(earlier)).ifPresent(versions::add);
    }
    return versions;
  }
}
