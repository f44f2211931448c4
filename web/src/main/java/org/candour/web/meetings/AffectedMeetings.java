package org.candour.web.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.function.BiPredicate;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.web.common.Link;

/**
 * Finds the scheduled meetings that a change would affect, so that the user can consider them
 * first.
 */
public final class AffectedMeetings {
  private AffectedMeetings() {}

  /** Returns links to the future meetings whose body and date match the predicate. */
  public static List<Link> links(
      Caller caller,
      List<ListRows.MeetingRow> meetings,
      Instant now,
      BiPredicate<String, LocalDate> concerned) {
    return meetings.stream()
        .filter(meetingRow -> meetingRow.startsAt().start().isAfter(now))
        .filter(meetingRow -> concerned.test(meetingRow.body(), meetingRow.startsAt().day()))
        .map(
            meetingRow ->
                Link.to(
                    meetingRow.bodyName() + ", " + meetingRow.startsAt().displayText(),
                    MeetingPage.address(caller, meetingRow.body(), meetingRow.meeting())))
        .toList();
  }
}
