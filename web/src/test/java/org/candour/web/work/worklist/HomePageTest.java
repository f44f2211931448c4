package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.TEMPLATES;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.reporting.late.LateCounts;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.work.home.AssignedReview;
import org.candour.application.work.home.Desk;
import org.candour.application.work.home.HomeToday;
import org.candour.application.work.home.HomeView;
import org.candour.application.work.home.LiveReviews;
import org.candour.application.work.home.MonthAhead;
import org.candour.application.work.worklist.TaskCounts;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.Delay;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.tasks.Task;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The home page")
class HomePageTest {
  /** A Monday. */
  private static final Instant NOW = CasePageFixture.NOW;

  private static final LocalDate TODAY = LondonTime.dayOf(NOW);
  private static final Caller BASE = CasePageFixture.any().caller();
  private static final WorkingCalendar CALENDAR =
      new WorkingCalendar("test", 1, Map.of(), LocalDate.of(2099, 1, 1));
  private static final ListRows.MeetingRow MEETING =
      new ListRows.MeetingRow(
          "panel",
          "The panel",
          "m1",
          new AtInstant(NOW.plus(Duration.ofDays(2))),
          1,
          Optional.empty());

  private static HomeToday view(PrimaryRole role, LiveReviews reviews) {
    return view(role, reviews, Map.of());
  }

  private static HomeToday view(
      PrimaryRole role, LiveReviews reviews, Map<LateCounts.Key, Long> late) {
    boolean everyCase = role == PrimaryRole.BUSINESS_UNIT || role == PrimaryRole.SCRUTINEER;
    List<ListedTask> tasks =
        List.of(
            new ListedTask(
                ListedTask.Kind.WORK,
                "Chase the police to sign the report",
                "Jude Kershaw",
                "/a",
                ListedTask.Timing.due(TODAY.minusDays(8), TODAY)),
            new ListedTask(
                ListedTask.Kind.REFERRAL,
                "Accept or decline a referral",
                "Rapid review",
                "/b",
                ListedTask.Timing.arrived(NOW)),
            new ListedTask(
                ListedTask.Kind.WORK,
                "Appoint a reviewer",
                "Lena Moss",
                "/c",
                ListedTask.Timing.arrived(NOW)));
    return new HomeToday(
        CasePageFixture.any().caller(role),
        NOW,
        role == PrimaryRole.MEMBER,
        everyCase || role == PrimaryRole.CHAIR
            ? Optional.of(new LateCounts(late))
            : Optional.empty(),
        new ListRows.Page<>(tasks, 1, 7, 11),
        role == PrimaryRole.BUSINESS_UNIT
            ? Optional.of(desk(0, List.of(), List.of()))
            : Optional.empty(),
        reviews,
        List.of(MEETING),
        everyCase
            ? Optional.empty()
            : Optional.of(new HomeView.NextMeeting(MEETING, true, List.of("T-2"))),
        Optional.of(new BusinessUnitContact("Grace", "manager", Optional.empty())),
        List.of(),
        List.of());
  }

  private static Desk desk(long overdue, List<ListedTask> national, List<ListedTask> owed) {
    return new Desk(
        TeamTasks.Whose.MINE,
        Optional.of(17L),
        Map.of(),
        Map.of(),
        overdue,
        new Desk.Waiting(overdue * 4, owed.size()),
        new Desk.Week(
            national,
            List.of(MEETING),
            owed,
            overdue == 0 ? Map.of() : Map.of(dueIn(-3, "Reply"), TODAY)));
  }

  private static String render(HomeToday view) {
    HomePage page =
        HomePage.of(
            view,
            List.of(
                new TaskCounts(3, false, 1, 0, Optional.empty()),
                new TaskCounts(1, false, 0, 0, Optional.empty())));
    AssignedReview review =
        new AssignedReview("NS-1", "review-1", "Practice review", false, 1, Optional.of(TODAY), 3);
    return TestPageRenderer.page(
        page.template(),
        Page.of(view.caller(), MenuSection.WORK, page.title()),
        page.role() == PrimaryRole.REVIEWER
            ? ReviewerHomePage.of(page, view, List.of(review))
            : page);
  }

  @Test
  void shows_a_reviewer_what_is_waiting_in_each_review() {
    assertThat(render(view(PrimaryRole.REVIEWER, LiveReviews.NONE)))
        .containsSubsequence(
            "NS-1",
            "Due today",
            "1 written request to answer",
            "3 comments on your drafts",
            "/cases/NS-1\"");
  }

  private static LiveReviews.Review review(String subject, int daysLeft, Optional<Delay> delay) {
    ClockSnapshot clock =
        new ClockSnapshot(
            "Report due",
            List.of("report"),
            TODAY.plusDays(daysLeft - 21L),
            LondonTime.endOf(TODAY.plusDays(daysLeft)),
            StatutoryClock.Unit.WORKING_DAY,
            15,
            false,
            false);
    return new LiveReviews.Review(
        "T-1",
        subject,
        "Rapid review",
        new ReviewProgressRow(
            "review-1",
            "rapid",
            ReviewProgressRow.Phase.INITIAL,
            NOW,
            "Agency returns",
            "",
            "",
            5,
            3,
            Optional.of(clock),
            "",
            Optional.of(LocalDate.of(2027, 1, 21)).filter(day -> daysLeft == 1),
            false,
            delay,
            ""),
        Optional.of(clock.at(NOW, CALENDAR)),
        Optional.empty(),
        daysLeft < 0,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static LiveReviews live(long total, LiveReviews.Review... reviews) {
    return new LiveReviews(List.of(reviews), total, 0, 0, List.of(), false);
  }

  @Test
  void gives_every_role_one_list_of_tasks_and_a_count_of_those_elsewhere() {
    for (PrimaryRole role : PrimaryRole.values()) {
      assertThat(render(view(role, LiveReviews.NONE)))
          .as(role.name())
          .containsOnlyOnce("Accept or decline a referral")
          .contains(
              "Jude Kershaw, was due",
              "Arrived today",
              "New today",
              "All 11 tasks",
              "4 tasks in 2 other partnerships</a>, 1 overdue.");
    }
  }

  @Test
  void leads_with_what_is_overdue_and_gives_each_review_one_fact() {
    Delay delay =
        new Delay(DelayKind.CRIMINAL_PROCEEDINGS, TODAY, Optional.empty(), Optional.empty());
    String html =
        render(
            view(
                PrimaryRole.SCRUTINEER,
                live(
                    200,
                    review("Jude Kershaw", -7, Optional.empty()),
                    review("Elsie Barrow, Walter Finch and Nirmala Rao", 10, Optional.of(delay)),
                    review("Evie <H>", 15, Optional.empty())),
                Map.of(
                    new LateCounts.Key(LateItem.Kind.REVIEW, Task.Standing.OVERDUE),
                    2L,
                    new LateCounts.Key(LateItem.Kind.REVIEW, Task.Standing.DELAYED),
                    1L)));

    assertThat(html)
        .containsSubsequence(
            "2 reviews are overdue</h1>",
            "1 more review is delayed.",
            "/overview#late",
            "200 live reviews",
            "Day 20<",
            "Was due",
            "Delayed",
            "Criminal proceedings",
            "Evie &lt;H&gt;",
            "Agency returns",
            "3 of 5 received",
            "Day 4 of 15",
            "Showing the 3 most urgent");
  }

  @Test
  void gives_the_next_time_limit_when_nothing_is_overdue() {
    assertThat(render(view(PrimaryRole.CHAIR, live(1, review("E.H.", 1, Optional.empty())))))
        .contains(
            "Nothing is overdue</h1>",
            "E.H., T-1: report due tomorrow.",
            "National Panel may expect it by 21 Jan")
        .doesNotContain("See what is late");
  }

  @Test
  void leads_with_an_earlier_local_date_and_labels_the_national_one() {
    LiveReviews.Review national = review("E.H.", 2, Optional.empty());
    LiveReviews.Review local =
        RecordCopy.with(national, "localDueBefore", Optional.of(LondonTime.endOf(TODAY)));

    assertThat(render(view(PrimaryRole.CHAIR, live(2, review("A.B.", 1, Optional.empty()), local))))
        .containsSubsequence(
            "E.H., T-1: report due today (national limit: Wednesday 18 March).",
            "Due today",
            "National limit: 18 Mar");
    assertThat(render(view(PrimaryRole.CHAIR, live(1, national))))
        .doesNotContainIgnoringCase("national limit");
  }

  @Test
  void gives_the_unit_its_counts_and_each_day_of_the_week_that_has_something_on() {
    HomeToday quiet = view(PrimaryRole.BUSINESS_UNIT, LiveReviews.NONE);
    HomeToday late =
        view(
            PrimaryRole.BUSINESS_UNIT,
            LiveReviews.NONE,
            Map.of(new LateCounts.Key(LateItem.Kind.REVIEW, Task.Standing.OVERDUE), 1L));
    Desk busy =
        desk(
            1,
            List.of(dueIn(2, "Notify the national Panel")),
            List.of(dueIn(0, "Sign"), dueIn(0, "Send")));

    Document page = Jsoup.parse(render(RecordCopy.with(late, "desk", Optional.of(busy))));

    assertThat(page.select("h1, #summary, .cd-switch a").eachText())
        .containsExactly(
            "1 review and 5 tasks are overdue",
            "Waiting for others: 4 overdue, 2 due soon",
            "Mine (11)",
            "Team (17)");
    assertThat(page.select("#week h3").eachText()).containsExactly("Today 16 Mar", "Wed 18 Mar");
    assertThat(page.select("#week").text())
        .containsSubsequence(
            "2 tasks due from others",
            "Lena Moss",
            "1 late task promised",
            "Notify the national Panel",
            "National deadline · Lena Moss",
            "The panel",
            "Meeting at");
    assertThat(render(quiet))
        .contains("Nothing is overdue</h1>", "nothing is overdue or due soon")
        .doesNotContain("National deadline");
  }

  private static ListedTask dueIn(int days, String name) {
    return new ListedTask(
        ListedTask.Kind.WORK,
        name,
        "Lena Moss",
        "/d",
        ListedTask.Timing.due(TODAY.plusDays(days), TODAY));
  }

  @Test
  void gives_the_next_due_date_of_a_review_that_has_no_clock_running() {
    LiveReviews.Review undated =
        RecordCopy.with(review("E.H.", 2, Optional.empty()), "clock", Optional.empty());
    LiveReviews.Review dated =
        RecordCopy.with(undated, "nextDueBefore", Optional.of(LondonTime.endOf(TODAY.plusDays(3))));

    assertThat(render(view(PrimaryRole.BUSINESS_UNIT, live(1, dated))))
        .contains("Next task due 19 Mar")
        .doesNotContain("No time limit");
    assertThat(render(view(PrimaryRole.BUSINESS_UNIT, live(1, undated))))
        .contains("No time limit running");
  }

  @Test
  void leads_a_member_to_declare_read_the_pack_and_reply() {
    assertThat(render(view(PrimaryRole.MEMBER, LiveReviews.NONE)))
        .containsSubsequence(
            "/cases/T-2/declare?next=", "/meetings/panel/m1/packs", "/meetings/panel/m1#");
  }

  @Test
  void the_calendar_keeps_weekend_events_and_counts_those_that_do_not_fit() {
    LocalDate sunday = TODAY.plusDays(6);
    List<LiveReviews.TimeLimit> limits =
        IntStream.range(0, 5)
            .mapToObj(i -> new LiveReviews.TimeLimit("T-" + i, "", "Report due", sunday))
            .toList();

    MonthCalendar calendar =
        MonthCalendar.of(
            new MonthAhead(
                BASE, NOW, new LiveReviews(List.of(), 5, 0, 0, limits, false), List.of(MEETING)));
    MonthCalendar.Day friday = calendar.weeks().get(0).get(4);

    assertThat(friday.events())
        .extracting(MonthCalendar.Event::heading)
        .containsExactly("Sunday: Report due", "Sunday: Report due");
    assertThat(TestPageRenderer.page("meetings/month-ahead.vm", Page.plain("Month"), calendar))
        .contains("The panel", "and 3 more");
  }

  @Test
  void says_that_the_data_is_fictional_only_in_a_demo() {
    Map<String, Object> model =
        new HashMap<>(Map.of("page", Page.plain("Any"), "view", "", "csrf", Page.NO_FORM));

    assertThat(TEMPLATES.render("auth/accessibility.vm", model)).doesNotContain("fictional");

    model.put("demo", true);

    assertThat(TEMPLATES.render("auth/accessibility.vm", model)).contains("fictional");
  }

  @Test
  void links_to_the_rest_of_a_full_day_and_keeps_every_national_deadline() {
    Desk full =
        desk(
            1,
            Stream.of("A", "B", "C", "D").map(name -> dueIn(0, "Notify " + name)).toList(),
            List.of(dueIn(0, "Sign")));
    HomeToday view = view(PrimaryRole.BUSINESS_UNIT, LiveReviews.NONE);

    Document page = Jsoup.parse(render(RecordCopy.with(view, "desk", Optional.of(full))));

    assertThat(page.select("#week a:contains(Notify)")).hasSize(4);
    assertThat(page.select("#week a:contains(more from others)").attr("href")).endsWith("/waiting");
  }
}
