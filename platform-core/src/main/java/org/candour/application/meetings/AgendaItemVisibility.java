package org.candour.application.meetings;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * Decides which agenda items a user may see: those of reviews that they read in full or whose
 * report they receive, and those that they are invited to, until the item is concluded or the day
 * of the meeting ends. A conflict of interest overrides an invitation.
 */
record AgendaItemVisibility(RequestContext request) {

  Set<String> items(MeetingStatus status) {
    return status.items().stream()
        .filter(item -> isVisible(item, status))
        .map(ItemStanding::item)
        .collect(Collectors.toSet());
  }

  boolean isVisible(ItemStanding item, MeetingStatus status) {
    return request.considers(item) || (invited(item, status) && !request.isExcluded(item.caseId()));
  }

  private boolean invited(ItemStanding item, MeetingStatus status) {
    return item.concluded().isEmpty()
        && !status.cancelled()
        && item.invited().contains(request.person())
        && request.now().isBefore(LondonTime.endOf(status.startsAt().day()));
  }

  /** Returns the meeting that an event in a body's journal refers to. */
  static Optional<String> meeting(JournalEvent event) {
    if (event instanceof MeetingEvent.MeetingCalled meetingCalled) {
      return Optional.of(meetingCalled.meeting());
    }
    if (event instanceof MeetingEvent.MeetingRescheduled meetingMoved) {
      return Optional.of(meetingMoved.meeting());
    }
    if (event instanceof MeetingEvent.MeetingModeChanged changed) {
      return Optional.of(changed.meeting());
    }
    if (event instanceof MeetingEvent.MeetingCancelled meetingCalledOff) {
      return Optional.of(meetingCalledOff.meeting());
    }
    if (event instanceof MeetingEvent.MeetingFileAttached meetingFileAttached) {
      return Optional.of(meetingFileAttached.meeting());
    }
    return event instanceof AttendanceEvent attendance
        ? Optional.of(attendance.meeting())
        : of(event).map(ItemRef::meeting);
  }

  /** Returns the item that an event in a body's journal refers to, if any. */
  static Optional<String> item(JournalEvent event) {
    return of(event).map(ItemRef::item);
  }

  private record ItemRef(String meeting, String item) {}

  private static Optional<ItemRef> of(JournalEvent event) {
    return event instanceof AgendaEvent agenda
        ? Optional.of(new ItemRef(agenda.meeting(), agenda.item()))
        : Optional.empty();
  }
}
