package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
                        meeting -> hasUnsent(PackPreparer.of(request, target, content), meeting)))
        .map(MeetingView::status);
  }

  private static Instant end(MeetingView meeting) {
    EventTime starts = meeting.status().startsAt();
    return starts.dayOnly()
        ? LondonTime.endOf(starts.day())
        : meeting.details().end(starts.start());
  }

  /** Once a case is decided, what is recorded in it is no paper for that meeting. */
  private static boolean hasUnsent(PackPreparer preparer, MeetingView meeting) {
    Set<String> undecided =
        meeting.status().items().stream()
            .filter(item -> item.concluded().isEmpty())
            .map(MeetingStatus.ItemStanding::caseId)
            .collect(Collectors.toSet());
    return preparer.unsent().stream()
        .anyMatch(part -> part.caseId().isEmpty() || undecided.contains(part.caseId()));
  }
}
