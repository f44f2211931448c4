package org.candour.web.work.worklist;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.request.ListRows;
import org.candour.application.work.home.HomeView;
import org.candour.application.work.home.LiveReviews;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;

/**
 * The sentences at the top of the home page.
 *
 * @param headline what matters most today
 * @param detail anything else that is late; may be empty
 */
public record HomeSummary(String headline, String detail) {

  static HomeSummary of(HomeView view, int attention) {
    return switch (view.caller().role()) {
      case BUSINESS_UNIT, SCRUTINEER -> new HomeSummary(nextLimit(view), lateness(view.reviews()));
      case CHAIR, MEMBER, AGENCY_CONTACT, REVIEWER -> personal(view, attention);
    };
  }

  private static String nextLimit(HomeView view) {
    LiveReviews reviews = view.reviews();
    if (reviews.limits().isEmpty()) {
      return reviews.total() == 0
          ? "There are no live referrals or reviews."
          : "No review reaches its time limit in the month ahead.";
    }
    LiveReviews.TimeLimit next = reviews.limits().get(0);
    String when = relativeDay(next.day(), LondonTime.dayOf(view.now()));
    return MonthCalendar.name(next.subject(), next.reference(), view)
        + ": "
        + Sentence.uncapitalise(next.caption())
        + " "
        + when
        + ".";
  }

  private static String relativeDay(LocalDate day, LocalDate today) {
    if (day.equals(today)) {
      return "today";
    }
    return day.equals(today.plusDays(1)) ? "tomorrow" : "on " + CaseDates.full(day, today);
  }

  private static String lateness(LiveReviews reviews) {
    List<String> parts = new ArrayList<>();
    if (reviews.overdueReturns() > 0) {
      parts.add(
          Counts.of(reviews.overdueReturns(), LiveReviews.ALERT_CAP, "agency return")
              + Plural.choose(reviews.overdueReturns(), " is overdue", " are overdue"));
    }
    if (reviews.pastLimit() > 0) {
      parts.add(
          Counts.of(reviews.pastLimit(), LiveReviews.ALERT_CAP, "review")
              + Plural.choose(
                  reviews.pastLimit(), " is past its time limit", " are past their time limits"));
    }
    return parts.isEmpty() ? "" : Sentence.capitalise(Sentence.and(parts)) + ".";
  }

  private static HomeSummary personal(HomeView view, int attention) {
    long tasks = view.tasks().total();
    String meeting =
        view.nextMeeting()
            .filter(next -> !next.meeting().startsAt().start().isBefore(view.now()))
            .map(
                next ->
                    "Your next meeting is on " + MeetingCard.when(next.meeting(), view.now()) + ".")
            .orElse("");
    if (tasks == 0) {
      return new HomeSummary(
          attention == 0
              ? "You have no tasks."
              : Sentence.capitalise(Counts.of(attention, "item"))
                  + Plural.choose(attention, " needs", " need")
                  + " your attention.",
          meeting);
    }
    boolean overdue = view.tasks().dated().stream().anyMatch(ListRows.WorkRow::overdue);
    return new HomeSummary(
        "You have "
            + (view.tasks().more() ? "at least " : "")
            + Counts.of(tasks, "task")
            + (overdue
                ? Plural.choose(tasks, ", which is overdue.", ", including overdue work.")
                : "."),
        meeting);
  }
}
