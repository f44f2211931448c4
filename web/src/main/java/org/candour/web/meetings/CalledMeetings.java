package org.candour.web.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.function.BiPredicate;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists;
import org.candour.web.shared.Link;

/**
 * Finds the scheduled meetings that a change would affect, so that the user can consider them
 * first.
 */
public final class CalledMeetings {
  private CalledMeetings() {}

  /** Returns links to the future meetings whose body and date match the predicate. */
  public static List<Link> links(
      Caller caller,
      List<Lists.MeetingRow> meetings,
      Instant now,
      BiPredicate<String, LocalDate> concerned) {
    return meetings.stream()
        .filter(one -> one.startsAt().start().isAfter(now))
        .filter(one -> concerned.test(one.body(), one.startsAt().day()))
        .map(
            one ->
                Link.to(
                    one.bodyName() + ", " + one.startsAt().words(),
                    MeetingPage.address(caller, one.body(), one.meeting())))
        .toList();
  }
}
