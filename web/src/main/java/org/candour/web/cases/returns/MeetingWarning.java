package org.candour.web.cases.returns;

import java.time.LocalDate;
import java.util.Comparator;
import org.candour.application.cases.CaseView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.web.cases.CaseDates;

/** Warns that more time for a return could keep it out of the papers for a booked meeting. */
final class MeetingWarning {
  private MeetingWarning() {}

  /** Returns the warning for a form that asks for a date; empty if no meeting is to come. */
  static String forAnyDate(CaseView view, AgencyReturn owed) {
    return forDate(view, owed, LocalDate.MAX);
  }

  /** Returns the warning for a due date; empty if that is before the meeting. */
  static String forDate(CaseView view, AgencyReturn owed, LocalDate due) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    return view.meetings().stream()
        .filter(meeting -> !meeting.concluded() && meeting.review().equals(owed.review().review()))
        .map(meeting -> meeting.startsAt().day())
        .filter(day -> !day.isBefore(today))
        .min(Comparator.naturalOrder())
        .filter(day -> !due.isBefore(day))
        .map(
            day ->
                "The meeting is on "
                    + CaseDates.full(day, today)
                    + ". A return that is due on or after that day may miss the papers.")
        .orElse("");
  }
}
