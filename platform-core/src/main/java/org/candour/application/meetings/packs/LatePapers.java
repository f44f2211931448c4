package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingStatus;

/**
 * Finds the meetings whose sent packs are out of date. It asks the code that sends a pack, so the
 * business unit is asked to send late papers exactly when there are some to send.
 */
public record LatePapers(RequestContext request) {

  /** Returns the meetings that have not ended, and have something that the caller could send. */
  public List<MeetingStatus> waiting() {
    if (!request.caller().inBusinessUnit() || !PackService.canCreate(request.caller())) {
      return List.of();
    }
    return request
        .repository(PackRepository.class)
        .sentForMeetingsFrom(request.partnership(), LondonTime.startOf(request.today()))
        .stream()
        .flatMap(target -> outOfDate(target).stream())
        .toList();
  }

  private Optional<MeetingStatus> outOfDate(PackTarget.OfMeeting target) {
    return PackContent.of(request, target, request.now())
        .flatMap(
            content ->
                content
                    .atMeeting()
                    .filter(
                        meeting ->
                            !meeting.status().cancelled() && request.now().isBefore(end(meeting)))
                    .filter(
                        meeting -> !PackPreparer.of(request, target, content).unsent().isEmpty()))
        .map(MeetingView::status);
  }

  private static Instant end(MeetingView meeting) {
    EventTime starts = meeting.status().startsAt();
    return starts.dayOnly()
        ? LondonTime.endOf(starts.day())
        : meeting.details().end(starts.start());
  }
}
