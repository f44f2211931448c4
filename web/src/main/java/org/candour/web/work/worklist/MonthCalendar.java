package org.candour.web.work.worklist;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListRows;
import org.candour.application.work.home.LiveReviews;
import org.candour.application.work.home.MonthAhead;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;

/**
 * View model for five working weeks of time limits and meetings. Anything that falls on a weekend
 * is listed under the Friday before, with its day.
 *
 * @param note says that later time limits were left out; otherwise empty
 */
public record MonthCalendar(List<List<Day>> weeks, String note) {
  private static final int WEEKS = 5;
  private static final int WEEKDAYS = 5;
  private static final int EVENTS_PER_DAY = 2;

  /**
   * One weekday.
   *
   * @param label the day of the month, with the month where it changes
   * @param fullDate the label on a phone, where the calendar is a list
   * @param more how many further events there are
   */
  public record Day(
      String label, String fullDate, boolean past, boolean today, List<Event> events, int more) {}

  /**
   * An entry in the calendar.
   *
   * @param limit whether it is the end of a review's time limit
   */
  public record Event(LocalDate day, String title, String about, String href, boolean limit) {
    /** Returns the title, with the day if that is not the day it is listed under. */
    public String heading() {
      return switch (day.getDayOfWeek()) {
        case SATURDAY -> "Saturday: " + title;
        case SUNDAY -> "Sunday: " + title;
        default -> title;
      };
    }
  }

  public boolean isEmpty() {
    return weeks.stream().flatMap(List::stream).allMatch(day -> day.events().isEmpty());
  }

  static MonthCalendar of(MonthAhead view) {
    LocalDate today = LondonTime.dayOf(view.now());
    Map<LocalDate, List<Event>> events =
        Stream.of(limits(view), meetings(view), returnsDue(view))
            .flatMap(Function.identity())
            .filter(event -> !event.day().isBefore(today))
            .collect(Collectors.groupingBy(event -> weekday(event.day())));
    LocalDate thisMonday = today.with(DayOfWeek.MONDAY);
    LocalDate first =
        isWeekend(today) && !events.containsKey(weekday(today))
            ? thisMonday.plusWeeks(1)
            : thisMonday;
    List<List<Day>> weeks = new ArrayList<>();
    for (int week = 0; week < WEEKS; week++) {
      LocalDate monday = first.plusWeeks(week);
      weeks.add(
          monday
              .datesUntil(monday.plusDays(WEEKDAYS))
              .map(day -> day(day, first, today, events.getOrDefault(day, List.of())))
              .toList());
    }
    List<LiveReviews.TimeLimit> limits = view.reviews().limits();
    return new MonthCalendar(
        weeks,
        view.reviews().moreLimits()
            ? "Only the first "
                + limits.size()
                + " time limits are shown, up to "
                + CaseDates.brief(limits.get(limits.size() - 1).day(), today)
                + "."
            : "");
  }

  private static boolean isWeekend(LocalDate day) {
    return day.getDayOfWeek().getValue() > WEEKDAYS;
  }

  private static LocalDate weekday(LocalDate day) {
    return isWeekend(day) ? day.with(DayOfWeek.FRIDAY) : day;
  }

  private static Day day(LocalDate day, LocalDate first, LocalDate today, List<Event> events) {
    boolean newMonth = day.equals(first) || weekday(day.minusDays(1)).getMonth() != day.getMonth();
    return new Day(
        (newMonth ? CaseDates.dayAndMonth(day) : Integer.toString(day.getDayOfMonth()))
            + (day.equals(today) ? " Today" : ""),
        CaseDates.full(day, today),
        day.isBefore(today),
        day.equals(today),
        events.stream().limit(EVENTS_PER_DAY).toList(),
        Math.max(0, events.size() - EVENTS_PER_DAY));
  }

  private static Stream<Event> limits(MonthAhead view) {
    return view.reviews().limits().stream()
        .map(
            limit ->
                new Event(
                    limit.day(),
                    limit.caption(),
                    name(limit.subject(), limit.reference(), view),
                    CaseHeader.url(view.caller(), limit.reference()),
                    true));
  }

  private static Stream<Event> returnsDue(MonthAhead view) {
    return view.reviews().rows().stream()
        .flatMap(
            review ->
                review.returnsDue().stream()
                    .map(
                        due ->
                            new Event(
                                LondonTime.lastDay(due),
                                "Returns due",
                                name(review.subject(), review.reference(), view),
                                CaseHeader.url(view.caller(), review.reference()),
                                false)));
  }

  private static Stream<Event> meetings(MonthAhead view) {
    return view.meetings().stream()
        .map(
            meeting ->
                new Event(
                    meeting.startsAt().day(),
                    (meeting.startsAt().dayOnly()
                            ? ""
                            : LondonTime.formatTime(meeting.startsAt().start()) + " ")
                        + meeting.bodyName(),
                    agenda(meeting, view),
                    MeetingCard.url(meeting, view.caller()),
                    false));
  }

  /** Names the case if it is the only one on the agenda and is in the table of reviews. */
  private static String agenda(ListRows.MeetingRow meeting, MonthAhead view) {
    return view.reviews().rows().stream()
        .filter(review -> meeting.items() == 1)
        .filter(
            review ->
                review
                    .meeting()
                    .filter(
                        row ->
                            row.body().equals(meeting.body())
                                && row.meeting().equals(meeting.meeting()))
                    .isPresent())
        .map(review -> name(review.subject(), review.reference(), view))
        .findFirst()
        .orElse(meeting.items() == 0 ? "" : Counts.of(meeting.items(), "case"));
  }

  private static String name(String subject, String reference, MonthAhead view) {
    return view.caller().canSeeNamesInLists() && !subject.isEmpty() ? subject : reference;
  }
}
