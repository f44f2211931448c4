package org.candour.web.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Urls;

/**
 * A meeting that has a case on its agenda.
 *
 * @param over the latest time at which it is expected to end
 */
public record MeetingLine(String body, String when, String href, Instant starts, Instant over) {

  /** Returns the case's next meeting, if any. */
  public static List<MeetingLine> next(CaseView view, Instant now) {
    return all(view).stream()
        .filter(row -> !LondonTime.dayOf(row.over()).isBefore(LondonTime.dayOf(now)))
        .min(Comparator.comparing(MeetingLine::starts))
        .stream()
        .toList();
  }

  private static List<MeetingLine> all(CaseView view) {
    String base = Urls.of("p", view.caller().who().partnership().value(), "meetings");
    return view.meetings().stream()
        .map(
            m ->
                new MeetingLine(
                    m.bodyName(),
                    m.startsAt().words(m.closed()),
                    base + Urls.of(m.body(), m.meeting()),
                    m.startsAt().start(),
                    m.startsAt().last()))
        .distinct()
        .sorted(Comparator.comparing(MeetingLine::starts).reversed())
        .toList();
  }
}
