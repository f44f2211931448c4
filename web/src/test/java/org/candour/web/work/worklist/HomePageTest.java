package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.Total;
import org.candour.application.reviews.commission.AssignedReview;
import org.candour.application.work.home.BusinessUnitContact;
import org.candour.application.work.home.HomeView;
import org.candour.application.work.home.LiveReviews;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskOwner;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.rendering.TemplateRenderer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The home page")
class HomePageTest {
  /** A Monday. */
  private static final Instant NOW = CasePageFixture.NOW;

  private static final LocalDate TODAY = LondonTime.dayOf(NOW);
  private static final Caller BASE = CasePageFixture.all().findFirst().orElseThrow().caller();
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

  private static Caller caller(PrimaryRole role) {
    return new Caller(
        BASE.user(),
        BASE.name(),
        BASE.capacities(),
        BASE.agencies(),
        role == PrimaryRole.BUSINESS_UNIT,
        role == PrimaryRole.SCRUTINEER,
        BASE.framework(),
        false,
        role);
  }

  private static HomeView view(PrimaryRole role, LiveReviews reviews) {
    Task undated = task(Task.Kind.DO, "Appoint a reviewer", Optional.empty(), Optional.empty());
    return new HomeView(
        caller(role),
        NOW,
        true,
        new HomeView.Tasks(List.of(), List.of(new ListRows.OpenTask("T-9", "", undated)), 1, false),
        new HomeView.Pending(List.of(), List.of(), Optional.empty(), List.of()),
        reviews,
        List.of(MEETING),
        Optional.of(new HomeView.NextMeeting(MEETING, true, List.of("T-2"))),
        List.of(
            new HomeView.AgencyCount("police", "Police", 4),
            new HomeView.AgencyCount("icb", "Health", 1)),
        Optional.of(new HomeView.Timeliness(3, 4, false)),
        List.of(new Total(Measure.REVIEWS_UNDER_WAY, 2)),
        Optional.of(new BusinessUnitContact("Grace", "manager", Optional.empty())));
  }

  private static Task task(
      Task.Kind kind, String name, Optional<Instant> from, Optional<Instant> due) {
    return new Task(
        "review-1",
        "step",
        kind,
        kind.isForAgency()
            ? new TaskOwner("agency:hospital", "The hospital")
            : TaskOwner.BUSINESS_UNIT,
        name,
        new Task.Timing(TODAY, from, due.map(before -> new Task.Due(before, false, ""))),
        Task.Rank.FIRST);
  }

  private static String render(HomeView view) {
    HomePage page = HomePage.of(view, List.of());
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

  private static LiveReviews.Review withNext(Task.Kind kind, String name, Optional<Instant> from) {
    Instant returnDue = NOW.plusSeconds(1);
    ClockSnapshot clock =
        new ClockSnapshot(
            "Report due",
            TODAY.minusDays(20),
            LondonTime.endOf(TODAY.plusDays(1)),
            StatutoryClock.Unit.WORKING_DAY,
            15,
            false,
            false);
    Task task = task(kind, name, from, Optional.of(returnDue));
    return new LiveReviews.Review(
        "T-1",
        "Evie <H>",
        "Rapid review",
        new ReviewProgressRow(
            "review-1",
            "rapid",
            ReviewProgressRow.Phase.INITIAL,
            returnDue,
            "Agency returns",
            "",
            "",
            5,
            3,
            Optional.of(clock),
            Optional.empty(),
            "",
            Optional.of(LocalDate.of(2027, 1, 21)),
            false),
        Optional.of(clock.at(NOW, CALENDAR)),
        Optional.empty(),
        true,
        Optional.of(new LiveReviews.NextTask(task, !kind.isForAgency(), 1, Optional.empty())),
        Optional.of(returnDue));
  }

  private static LiveReviews only(LiveReviews.Review review, long total) {
    return new LiveReviews(List.of(review), total, 0, 0, List.of(), false);
  }

  @Test
  void lists_a_task_without_a_due_date_for_every_role() {
    for (PrimaryRole role : PrimaryRole.values()) {
      assertThat(render(view(role, LiveReviews.NONE)))
          .as(role.name())
          .contains("Appoint a reviewer", "No due date");
    }
  }

  @Test
  void shows_the_manager_a_clock_returns_and_whom_to_chase() {
    String html =
        render(
            view(
                PrimaryRole.BUSINESS_UNIT,
                only(withNext(Task.Kind.CHASE, "Chase The hospital", Optional.empty()), 200)));

    assertThat(html)
        .containsSubsequence(
            "200 live referrals and reviews",
            "?status=open",
            "Rapid review: 15 working days",
            "Evie &lt;H&gt;",
            "Agency returns",
            "Day 14 of 15",
            "Due tomorrow",
            "National Panel may expect it by 21 Jan",
            "3 of 5",
            "Book a meeting",
            "Chase The hospital",
            "5 overdue actions",
            "agency=police");
  }

  @Test
  void gives_the_chair_timeliness_in_the_overviews_words() {
    assertThat(
            render(
                view(
                    PrimaryRole.CHAIR,
                    only(withNext(Task.Kind.CHASE, "Chase", Optional.empty()), 1))))
        .contains("3 of 4 referrals considered on time", "1 live referral or review");
  }

  @Test
  void counts_in_its_headline_only_what_the_task_list_shows() {
    HomePage page =
        HomePage.of(
            view(PrimaryRole.MEMBER, LiveReviews.NONE),
            List.of(Link.to("Confirm the minutes", "/m")));
    assertThat(page.summary().headline()).isEqualTo("You have 1 task.");
  }

  @Test
  void says_whom_a_review_is_waiting_for() {
    String html =
        render(
            view(
                PrimaryRole.BUSINESS_UNIT,
                only(withNext(Task.Kind.RETURN, "Send your return", Optional.empty()), 1)));

    assertThat(html)
        .contains("Waiting for The hospital")
        .doesNotContain("Send your return", "most urgent");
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

    MonthCalendar.Day friday =
        MonthCalendar.of(
                view(PrimaryRole.BUSINESS_UNIT, new LiveReviews(List.of(), 5, 0, 0, limits, false)))
            .weeks()
            .get(0)
            .get(4);

    assertThat(friday.events())
        .extracting(MonthCalendar.Event::heading)
        .containsExactly("Sunday: Report due", "Sunday: Report due");
    assertThat(friday.more()).isEqualTo(3);
  }

  @Test
  void says_that_the_data_is_fictional_only_in_a_demo() {
    Map<String, Object> model =
        new HashMap<>(Map.of("page", Page.plain("Any"), "view", "", "csrf", Page.NO_FORM));
    TemplateRenderer templates = new TemplateRenderer();
    assertThat(templates.render("auth/accessibility.vm", model)).doesNotContain("fictional");

    model.put("demo", true);

    assertThat(templates.render("auth/accessibility.vm", model)).contains("fictional");
  }

  @Test
  void does_not_offer_a_decision_before_its_meeting() {
    LiveReviews.Review booked =
        withNext(
            Task.Kind.DECIDE_AT_MEETING, "Record the decision", Optional.of(NOW.plusSeconds(1)));

    assertThat(render(view(PrimaryRole.BUSINESS_UNIT, only(booked, 1))))
        .contains("Waiting for the meeting")
        .doesNotContain("Record the decision");
  }
}
