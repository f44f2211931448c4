package org.candour.web.meetings;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.candour.application.common.lists.ListRows.MeetingRow;
import org.candour.application.common.request.Caller;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.meetings.bodies.BodyPage;

/**
 * View model of the meeting list.
 *
 * @param bookUrl the URL for booking a meeting; empty if the user may not
 * @param bodies a link to each body's programme and duties
 */
public record MeetingListPage(String bookUrl, List<Row> ahead, List<Row> past, List<Link> bodies) {
  public record Row(String body, String when, String href, String items) {}

  static MeetingListPage of(List<MeetingRow> all, Caller caller, Instant now, boolean canBook) {
    String base = Urls.inPartnership(caller, "meetings");
    Comparator<MeetingRow> soonest = Comparator.comparing(m -> m.startsAt().start());
    return new MeetingListPage(
        canBook ? base + "/call" : "",
        all.stream()
            .filter(m -> !past(m, now))
            .sorted(soonest)
            .map(m -> row(m, base, now))
            .toList(),
        all.stream()
            .filter(m -> past(m, now))
            .sorted(soonest.reversed())
            .map(m -> row(m, base, now))
            .toList(),
        caller.framework().bodies().values().stream()
            .map(constitution -> constitution.body())
            .map(body -> Link.to(body.name(), BodyPage.url(caller, body.id())))
            .toList());
  }

  /** Whether the meeting's day is over. */
  private static boolean past(MeetingRow meeting, Instant now) {
    return !now.isBefore(LondonTime.endOf(meeting.startsAt().day()));
  }

  private static Row row(MeetingRow m, String base, Instant now) {
    return new Row(
        m.bodyName(),
        CaseDates.brief(m.startsAt().day(), LondonTime.dayOf(now))
            + (m.startsAt().dayOnly() ? "" : " at " + LondonTime.formatTime(m.startsAt().start()))
            + m.closed().map(why -> ", not a working day: " + why).orElse(""),
        base + Urls.of(m.body(), m.meeting()),
        m.items() == 0 ? "" : Plural.count(m.items(), "item"));
  }
}
