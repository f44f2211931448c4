package org.candour.web.work.worklist;

import java.time.Instant;
import java.util.List;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.HomeToday;
import org.candour.application.work.home.HomeView;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model for a member's next meeting.
 *
 * @param pack the URL of its pack; empty until one is sent
 * @param reply the URL for accepting or sending apologies; empty once the meeting has begun
 * @param declarations the declarations that they must make before they can read the papers
 */
public record MeetingCard(
    String body,
    String when,
    String agenda,
    String href,
    String pack,
    String reply,
    List<Link> declarations) {

  static MeetingCard of(HomeView.NextMeeting next, HomeToday view) {
    ListRows.MeetingRow meeting = next.meeting();
    String href = url(meeting, view.caller());
    return new MeetingCard(
        meeting.bodyName(),
        when(meeting, view.now()),
        meeting.items() == 0 ? "" : Counts.of(meeting.items(), "case") + " on the agenda",
        href,
        next.hasPack() ? href + "/packs" : "",
        meeting.startsAt().dayOnly() || view.now().isBefore(meeting.startsAt().start())
            ? href + "#attendance"
            : "",
        next.toDeclare().stream()
            .map(
                reference ->
                    Link.to(
                        "Declare any interests in case " + reference,
                        CaseHeader.url(view.caller(), reference)
                            + "/declare?next="
                            + Urls.encode(href)))
            .toList());
  }

  static String url(ListRows.MeetingRow meeting, Caller caller) {
    return Urls.inPartnership(caller, "meetings", meeting.body(), meeting.meeting());
  }

  /** Formats the start as "Tuesday 26 January at 10am". */
  static String when(ListRows.MeetingRow meeting, Instant now) {
    EventTime starts = meeting.startsAt();
    return CaseDates.full(starts.day(), LondonTime.dayOf(now))
        + (starts.dayOnly() ? "" : " at " + LondonTime.formatTime(starts.start()));
  }
}
