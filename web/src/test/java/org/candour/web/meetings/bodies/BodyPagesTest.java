package org.candour.web.meetings.bodies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.CasePageFixture.policy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.duties.BodyView;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.business.UpcomingBusiness;
import org.candour.config.BundledFrameworks;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.body.Actor;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.DutyEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.ScheduleEngine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.DutyHistory;
import org.candour.engine.meetings.DutyWork;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.work.business.GroupRecordsPage;
import org.candour.web.work.business.GroupSection;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of recurring duties and meetings outside any one review")
class BodyPagesTest {
  private static final String TEXT =
      """
      partnership: southshire
      name: Southshire
      version: 1
      in force from: 2026-01-01
      changes: First version.
      documents: { Scheme: Southshire Scheme }
      calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
      tags: { business-unit: the business unit, scrutineer: the scrutineer }
      agencies: { council: { name: Southshire Council } }
      posts:
        manager: { name: Manager, agency: council, is: business-unit }
        examiner: { name: Examiner, is: scrutineer }
      bodies:
        board:
          name: Board
          rule: SS-1
          says: The board meets and is scrutinised.
          cites: Scheme, Board
          level: remind
          seats: { council: { name: Council, agency: council } }
          chair: not set
          quorum: not set
          decides by: not set
          meetings: { rule: SS-1, at least: 1, in each: month }
          agenda:
            training: { name: Training, rule: SS-1, public: yes }
            cases: { name: Cases, rule: SS-1, in: [March], public: no, because: they name people }
          duties: { audit: { duty: Decisions audited, who: examiner, tells: board, rule: SS-1, every: 2 months, from the last time: yes } }
      """;

  private static final Instant NOW = Instant.parse("2026-04-14T10:00:00Z");
  private static final PersonId MANAGER = new PersonId("manager");
  private static final PersonId SCRUTINEER = new PersonId("scrutineer");

  private final Framework framework = policy(TEXT);
  private final List<JournalEntry> journal = new ArrayList<>();

  private BodyFile bodyFile() {
    return new BodyFile(
        "board",
        journal,
        new FrameworkHistory(List.of(framework)),
        BankHolidays.of("england-and-wales"),
        new Appointments(
            List.of(appointment(MANAGER, "manager"), appointment(SCRUTINEER, "examiner"))),
        Map.of());
  }

  private static Appointment appointment(PersonId person, String post) {
    return new Appointment(
        person, "council", new HoldsPost(post), LocalDate.of(2026, 1, 1), Optional.empty());
  }

  private Ruling submit(PersonId by, JournalEvent event) {
    Ruling ruling =
        Engine.validate(
            bodyFile(),
            new Proposal(
                List.of(event),
                new AtInstant(NOW),
                NOW,
                new Actor(by, "somebody"),
                EntryBasis.ACT,
                Optional.empty()));
    if (ruling instanceof Ruling.Admitted admitted) {
      journal.addAll(admitted.entries());
    }
    return ruling;
  }

  private static JournalEvent done() {
    return new DutyEvent.DutyDone(
        "audit", Map.of(DutyEvent.DutyDone.NOTE, new Value.Text("Twelve of <them>.")));
  }

  private BodyView view(PersonId by) {
    return view(by, Map.of());
  }

  private BodyView view(PersonId by, Map<String, List<DutyWork>> work) {
    LocalDate day = LondonTime.dayOf(NOW);
    DutyHistory history = DutyHistory.in("board", journal, day);
    return new BodyView(
        framework,
        "board",
        day,
        ScheduleEngine.programme(framework, "board", history, day, bodyFile().calendar()),
        List.copyOf(framework.duties().values()),
        ScheduleEngine.duties(framework, history, day, bodyFile().calendar()),
        framework.bodies().get("board").agenda().items(),
        journal.stream().filter(e -> e.event() instanceof DutyEvent.DutyDone).toList(),
        List.of(),
        work,
        by.equals(SCRUTINEER) ? List.of("audit") : List.of(),
        Map.of("scrutineer", "Sam Rao"),
        "tag");
  }

  private Caller caller(PersonId by) {
    return new Caller(
        new TenantUser(framework.partnership(), by),
        by.value(),
        List.of(by.value()),
        Set.of("council"),
        by.equals(MANAGER),
        false,
        framework);
  }

  private String page(PersonId by) {
    return TestPageRenderer.page(
        "business/records.vm",
        StandingDutyController.subpage(caller(by), "Board"),
        new GroupRecordsPage(
            new GroupSection("Board", "", Link.to("", ""), "", List.of(), 0),
            List.of(),
            List.of(),
            List.of(),
            List.of(new GroupSection.Row("Audit", "/audit", "", "", List.of(DueLabel.NOTHING_DUE))),
            List.of(
                BodyPage.of(
                    view(by),
                    new UpcomingBusiness(
                        caller(by), framework.bodies().get("board"), List.of(), false),
                    List.of(),
                    true,
                    NOW))));
  }

  private String dutyPage(PersonId by) {
    return TestPageRenderer.html(
        StandingDutyController.completionFlow(caller(by), view(by), "audit").show());
  }

  @Test
  void show_which_meetings_are_outstanding_and_which_were_missed() {
    String page = page(MANAGER);

    assertTrue(page.contains("Programme of meetings"), page);
    assertTrue(page.contains("Missed: 3"), page);
    assertTrue(page.contains("Due 30 Apr"), page);
    assertTrue(page.contains("/meetings/call?body=board"), page);
  }

  @Test
  void say_that_a_meeting_was_held_or_is_set() {
    submit(
        MANAGER,
        new MeetingEvent.MeetingCalled(
            "m1", new AtInstant(NOW.plusSeconds(86_400)), MeetingMode.IN_ROOM));

    assertTrue(page(MANAGER).contains("Booked in time"));
  }

  @Test
  void show_the_agenda_items_and_how_each_is_taken() {
    String page = page(MANAGER);

    assertTrue(page.contains("Training (in public)"), page);
    assertTrue(page.contains("Cases (exempt: they name people)"), page);
    assertTrue(page.contains("At meetings in March"), page);
  }

  @Test
  void offer_to_record_a_duty_only_to_its_owner() {
    assertTrue(dutyPage(SCRUTINEER).contains("/duties/audit\""));
    assertFalse(dutyPage(MANAGER).contains("/duties/audit\""));
    assertThat(
            TestPageRenderer.refused(
                StandingDutyController.completionFlow(caller(MANAGER), view(MANAGER), "audit"),
                TestPageRenderer.formData("note", "See the minutes.")))
        .contains("You cannot record this task. Ask the Examiner.")
        .doesNotContain("<textarea");
    assertTrue(dutyPage(SCRUTINEER).contains("It was due by 1 March 2026"), dutyPage(SCRUTINEER));
  }

  @Test
  void show_a_completed_duty_with_its_outcome_and_let_it_be_withdrawn() {
    assertTrue(submit(SCRUTINEER, done()) instanceof Ruling.Admitted);
    String page = dutyPage(SCRUTINEER);

    assertTrue(page.contains("Done outside Candour, and recorded by Sam Rao"), page);
    assertTrue(page.contains("Twelve of &lt;them&gt;."), page);
    assertTrue(page.contains("/duties/audit/1/back"), page);
    assertFalse(page.contains("Overdue"), page);
  }

  @Test
  void ask_what_came_of_it_and_keep_what_was_typed_when_it_is_refused() {
    submit(SCRUTINEER, done());
    FormData typed = TestPageRenderer.formData("note", "Twelve & more.");
    FormFlow flow =
        StandingDutyController.completionFlow(caller(SCRUTINEER), view(SCRUTINEER), "audit");
    List<Reason> reasons = ((Ruling.Refused) submit(SCRUTINEER, done())).reasons();
    String html = TestPageRenderer.refused(flow, typed, reasons.toArray(Reason[]::new));

    assertTrue(html.contains("has already been recorded for 14 April 2026"), html);
    assertTrue(html.contains("Twelve &amp; more."), html);
    assertEquals(
        Optional.of("Twelve & more."),
        StandingDutyController.command(view(SCRUTINEER), "audit", typed).note());
  }

  @Test
  void ask_before_an_entry_is_withdrawn() {
    submit(SCRUTINEER, done());
    DutyPanel panel =
        DutyPanel.of(
            framework.duties().values().iterator().next(), view(SCRUTINEER), caller(SCRUTINEER));
    String html =
        TestPageRenderer.page(
            "meetings/bodies/back.vm",
            StandingDutyController.subpage(caller(SCRUTINEER), "Take an entry back"),
            new StandingDutyController.Withdrawal(
                "Board", panel.name(), panel.done().get(0), "/back"));

    assertTrue(html.contains("Withdraw this entry?"), html);
    assertTrue(html.contains("14 April 2026 at 11am"), html);
  }

  @Test
  void refuse_token_evidence_and_link_to_the_work_that_is_under_way() {
    DutyWork open = new DutyWork(Optional.of("AUDIT-1"), Optional.empty(), List.of(), true);
    FormFlow flow =
        StandingDutyController.completionFlow(
            caller(SCRUTINEER), view(SCRUTINEER, Map.of("audit", List.of(open))), "audit");
    JournalEvent token =
        new DutyEvent.DutyDone("audit", Map.of(DutyEvent.DutyDone.NOTE, new Value.Text("x x x")));
    List<Reason> reasons = ((Ruling.Refused) submit(SCRUTINEER, token)).reasons();
    String html =
        TestPageRenderer.refused(
            flow, TestPageRenderer.formData("note", "x x x"), reasons.toArray(Reason[]::new));
    assertTrue(html.contains("Enter at least 3 words"), html);
    assertTrue(html.contains("already under way") && html.contains("/cases/AUDIT-1"), html);
  }

  @Test
  void a_report_that_is_due_links_to_its_own_period() {
    assertThat(reportLinkOn(LocalDate.of(2026, 12, 29)))
        .endsWith("/reports/review-highlight-report/2026-10");
    assertThat(reportLinkOn(LocalDate.of(2027, 4, 5))).endsWith("/2026-10");
    assertThat(reportLinkOn(LocalDate.of(2026, 10, 5))).endsWith("/reports");
  }

  private String reportLinkOn(LocalDate day) {
    Framework policy = BundledFrameworks.framework(new PartnershipId("mk-together"));
    RecurringDuty duty =
        policy.duties().values().stream()
            .filter(each -> each.opens().equals(Optional.of("review-highlight-report")))
            .findFirst()
            .orElseThrow();
    String body = duty.body().orElse("");
    BodyView view =
        new BodyView(
            policy,
            body,
            day,
            List.of(),
            List.of(duty),
            ScheduleEngine.duties(
                policy,
                DutyHistory.none().beginning(LocalDate.of(2026, 10, 1)),
                day,
                bodyFile().calendar()),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            List.of(duty.id()),
            Map.of(),
            "tag");
    assertThat(
            TestPageRenderer.html(
                StandingDutyController.completionFlow(caller(MANAGER), view, duty.id()).show()))
        .containsSubsequence(
            "Begin or continue", "Record work done outside Candour", "<textarea", "</details>");
    return DutyPanel.of(duty, view, caller(MANAGER)).register();
  }
}
