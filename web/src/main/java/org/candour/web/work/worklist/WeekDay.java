package org.candour.web.work.worklist;

import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.work.home.Desk;
import org.candour.application.work.home.HomeToday;
import org.candour.application.work.home.LiveReviews;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.CaseDates;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model for a day of This week that has something on.
 *
 * @param more the links to the pages that have its further items
 */
public record WeekDay(String name, String date, List<Item> items, List<Link> more) {
  private static final int MOST_ITEMS = 3;

  /** A national deadline, a meeting, or the work of one kind that others owe. */
  public record Item(String name, String href, boolean national, String about) {}

  private record Dated(LocalDate day, Item item) {}

  /** Each day has its national deadlines first. */
  static List<WeekDay> of(HomeToday view, Desk.Week week) {
    Map<LocalDate, List<Item>> byDay =
        Stream.of(
                week.national().stream().map(task -> national(task, view)),
                week.meetings().stream().map(meeting -> meeting(meeting, view)),
                byKind(
                    week.owed(),
                    WeekDay::dayOf,
                    (count, noun) -> Plural.count(count, noun) + " due from others",
                    view),
                promised(week, true, view),
                promised(week, false, view))
            .flatMap(Function.identity())
            .collect(
                Collectors.groupingBy(
                    Dated::day,
                    TreeMap::new,
                    Collectors.mapping(Dated::item, Collectors.toList())));
    return byDay.entrySet().stream().map(day -> day(day.getKey(), day.getValue(), view)).toList();
  }

  /** No national deadline is left out for want of room. */
  private static WeekDay day(LocalDate day, List<Item> items, HomeToday view) {
    LocalDate today = LondonTime.dayOf(view.now());
    int shown =
        (int)
            Math.min(
                items.size(), Math.max(MOST_ITEMS, items.stream().filter(Item::national).count()));
    return new WeekDay(
        day.equals(today) ? "Today" : day.getDayOfWeek().getDisplayName(TextStyle.SHORT, Locale.UK),
        CaseDates.brief(day, today),
        items.subList(0, shown),
        more(items.subList(shown, items.size()), view));
  }

  /** What is left out is either a meeting or owed by others. */
  private static List<Link> more(List<Item> rest, HomeToday view) {
    String waiting = Urls.inPartnership(view.caller(), "waiting");
    long owed = rest.stream().filter(item -> item.href().equals(waiting)).count();
    long meetings = rest.size() - owed;
    List<Link> links = new ArrayList<>();
    if (meetings > 0) {
      links.add(
          Link.to(
              "And " + Plural.count(meetings, "more meeting"),
              Urls.inPartnership(view.caller(), "meetings")));
    }
    if (owed > 0) {
      links.add(Link.to("And " + owed + " more from others", waiting));
    }
    return links;
  }

  private static Stream<Dated> promised(Desk.Week week, boolean late, HomeToday view) {
    return byKind(
        week.promised().keySet().stream().filter(task -> task.overdue() == late).toList(),
        task -> Objects.requireNonNull(week.promised().get(task)),
        (count, noun) -> Plural.count(count, (late ? "late " : "") + noun) + " promised",
        view);
  }

  /** One that was missed stays under today until it is met. */
  private static Dated national(ListedTask task, HomeToday view) {
    LocalDate today = LondonTime.dayOf(view.now());
    String missed = task.overdue() ? "Overdue, was due " + CaseDates.brief(dayOf(task), today) : "";
    return new Dated(
        task.overdue() ? today : dayOf(task),
        new Item(
            task.name(),
            TaskLine.href(task, view.caller()),
            true,
            TaskLine.join(" · ", about(task, view), missed)));
  }

  private static Dated meeting(ListRows.MeetingRow meeting, HomeToday view) {
    EventTime starts = meeting.startsAt();
    String cases =
        view.reviews().rows().stream()
            .filter(
                review ->
                    meeting.items() == 1
                        && review
                            .meeting()
                            .filter(
                                next ->
                                    next.body().equals(meeting.body())
                                        && next.meeting().equals(meeting.meeting()))
                            .isPresent())
            .map(review -> TaskLine.about(review.subject(), review.reference(), view.caller()))
            .findFirst()
            .orElse(meeting.items() == 0 ? "" : Plural.count(meeting.items(), "case"));
    String when =
        starts.dayOnly() ? "Meeting" : "Meeting at " + LondonTime.formatTime(starts.start());
    return new Dated(
        starts.day(),
        new Item(
            meeting.bodyName(),
            MeetingCard.url(meeting, view.caller()),
            false,
            TaskLine.join(" · ", when, cases)));
  }

  private static Stream<Dated> byKind(
      Collection<ListedTask> tasks,
      Function<ListedTask, LocalDate> day,
      BiFunction<Integer, String, String> name,
      HomeToday view) {
    return tasks.stream()
        .collect(
            Collectors.groupingBy(
                task -> List.of(day.apply(task), noun(task)),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(
            same -> {
              ListedTask first = same.get(0);
              long cases = same.stream().map(task -> about(task, view)).distinct().count();
              return new Dated(
                  day.apply(first),
                  new Item(
                      name.apply(same.size(), noun(first)),
                      Urls.inPartnership(view.caller(), "waiting"),
                      false,
                      cases == 1 ? about(first, view) : ""));
            });
  }

  private static String noun(ListedTask row) {
    if (row.isFrom(ListedTask.Source.ACTION) || row.isFrom(ListedTask.Source.IMPORTED_ACTION)) {
      return "action";
    }
    return switch (row.task().map(Task::kind).orElse(Task.Kind.DO)) {
      case RETURN -> "return";
      case ANSWER_QUESTION, ANSWER_REQUEST, REPLY -> "answer";
      case CHECK_FACTS -> "fact check";
      case APPROVE, SIGN_OFF_REPORT -> "approval";
      default -> "task";
    };
  }

  /** An action's row has no subject, because its text is not read. Its live review may have one. */
  private static String about(ListedTask task, HomeToday view) {
    String subject =
        view.reviews().rows().stream()
            .filter(review -> review.reference().equals(task.reference()))
            .map(LiveReviews.Review::subject)
            .findFirst()
            .orElse(task.about());
    return TaskLine.about(subject, task.reference(), view.caller());
  }

  private static LocalDate dayOf(ListedTask task) {
    return LondonTime.lastDay(task.dueBefore());
  }
}
