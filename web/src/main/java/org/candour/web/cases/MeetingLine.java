package org.candour.web.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;

/**
 * A meeting that has a case on its agenda.
 *
 * @param over the latest time at which it is expected to end
 */
public record MeetingLine(
    String body, String when, String href, String packUrl, Instant starts, Instant over) {

  /** Returns the case's next meeting that still has something to decide, if any. */
  public static List<MeetingLine> next(CaseView view, Instant now) {
    return undecided(view).stream()
        .filter(row -> !LondonTime.dayOf(row.over()).isBefore(LondonTime.dayOf(now)))
        .min(Comparator.comparing(MeetingLine::starts))
        .stream()
        .toList();
  }

  private static boolean isDecided(CaseView view, CaseView.MeetingLink link) {
    return link.concluded()
        || view.assessment()
            .step(link.review(), link.step())
            .filter(StepStatus::isDone)
            .isPresent();
  }

  private static List<MeetingLine> undecided(CaseView view) {
    return view.meetings().stream()
        .filter(link -> !isDecided(view, link))
        .map(
            m ->
                new MeetingLine(
                    m.bodyName(),
                    m.startsAt().displayText(m.closed()),
                    MeetingUrls.item(view, m),
                    MeetingUrls.pack(view, m),
                    m.startsAt().start(),
                    m.startsAt().last()))
        .toList();
  }
}
