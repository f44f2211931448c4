package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.RequestContext;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStatus;

/**
 * A meeting as it was known when a pack was created. Its status has only the items that the reader
 * may see today, without their outcomes.
 */
record MeetingAsPacked(BodyFile bodyFile, MeetingStatus status) {

  /** Reads the meeting under the versions of the policy that had been published by then. */
  static MeetingAsPacked of(
      RequestContext request, MeetingView view, Instant made, FrameworkHistory policy) {
    MeetingStatus today = view.status();
    BodyFile then =
        request.data().bodyFileAt(today.body(), today.meeting(), made, policy, request.now());
    Set<String> visible =
        today.items().stream().map(MeetingStatus.ItemStanding::item).collect(Collectors.toSet());
    return new MeetingAsPacked(
        then,
        Engine.assess(then, today.meeting(), made)
            .map(status -> status.only(visible).withholding(visible))
            .orElse(today));
  }

  /** Returns the version of the policy under which the meeting was to be held. */
  Framework framework() {
    return bodyFile.frameworks().on(status.startsAt().day()).orElseThrow();
  }
}
