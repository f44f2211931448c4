package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.ReportingFixture.TODAY;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.documentOf;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.recordFinding;
import static org.candour.deploy.fixture.Commands.withdrawEntry;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.textFile;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import java.io.IOException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DutyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.duties.BodyView;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.meetings.business.BusinessPassages;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.business.ItemContent;
import org.candour.application.meetings.business.UpcomingBusiness;
import org.candour.application.work.business.OpenItem;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A group's recurring duties, and what is passed to it")
class GroupWorkTest {

  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final TenantUser SCRUTINEER = user("mk-together", "imran-qureshi");
  private static final TenantUser STOCKPORT = user("stockport", "fiona-grant");
  private static final CommandOptions REPORTED = NOW.reportedAt(new OnDate(TODAY));

  @AutoClose
  private static final DemoFixture demo = DemoFixture.copyOf("mk-together", "stockport", "dudley");

  private static final Casework casework = demo.casework;

  @Test
  void an_empty_completion_is_refused() {
    DutyCommand.DoDuty empty = new DutyCommand.DoDuty("annual-report", Optional.empty());
    TenantUser member = user("mk-together", "leon-baptiste");
    assertRefused(
        casework.duties().recordDone(member, empty, NOW),
        "where the evidence",
        "by doing the work",
        "Select the period");
    assertRefused(casework.duties().recordDone(member, empty, REPORTED), "where the evidence");
  }

  @Test
  void a_report_sent_elsewhere_meets_its_own_period_and_the_scrutineer_reads_the_evidence() {
    assertRefused(sentElsewhere(TODAY.plusMonths(3)), "a period that had begun");
    done(sentElsewhere(TODAY.minusMonths(3)));
    assertThat(states("assurance", "assurance-highlights")).contains("OPEN 2026-06-30");
    done(sentElsewhere(TODAY));
    assertThat(states("assurance", "assurance-highlights")).contains("KEPT 2026-06-30");
    BodyView read = casework.duties().of(SCRUTINEER, "assurance").orElseThrow();
    assertThat(read.done().toString()).contains("Item 4 of the minutes.");
    assertThat(read.obligations("assurance-highlights").toString())
        .containsOnlyOnce("Done outside Candour, and recorded by Grace Adeyemi.");
  }

  @Test
  void the_business_unit_cannot_clear_the_scrutineers_duty() {
    String duty = "scrutiny-exercise";
    DutyCommand.DoDuty elsewhere = new DutyCommand.DoDuty(duty, Optional.of("See the minutes."));
    assertRefused(
        casework.duties().recordDone(MK, elsewhere, REPORTED),
        "can only be recorded by the Independent");
  }

  @Test
  void a_report_is_the_chairs_task_until_begun_and_meets_its_period_when_sent() throws IOException {
    TenantUser chair = user("mk-together", "priya-nair");
    String task = "Review Group highlight report";
    String earlier = startReport(TODAY.minusMonths(3));
    assertThat(tasks(chair)).contains(task);
    assertThat(tasks(MK)).doesNotContain(task);
    send(earlier);
    assertThat(states("review-group", "review-highlights"))
        .contains("OPEN 2026-06-30")
        .doesNotContain("MISSED 2026-03-31");

    String current = startReport(TODAY);
    assertThat(tasks(chair)).doesNotContain(task);
    assertThat(states("review-group", "review-highlights")).contains("OPEN 2026-06-30");
    send(current);
    assertThat(states("review-group", "review-highlights")).contains("KEPT 2026-06-30");
    assertThat(
            casework
                .duties()
                .of(SCRUTINEER, "review-group")
                .orElseThrow()
                .completedWork("review-highlights"))
        .extracting(BodyView.CompletedWork::reference)
        .contains(earlier, current);
  }

  @Test
  void an_overspend_reaches_the_boards_meeting_with_its_amounts_until_it_is_withdrawn() {
    String reference = "MK-2026-0003";
    demo.overspend(MK, reference);
    List<JournalEntry> history =
        done(step(MK, reference, "overspend-escalated", "", REPORTED)).history();
    UpcomingBusiness.Line line = item(MK, "mktsp", reference);
    BusinessView meeting =
        casework.business().view(MK, "mktsp", line.meeting().orElseThrow()).orElseThrow();
    assertThat(new BusinessPassages(meeting).content().toString())
        .contains("Overspend escalated", "Budget: £", "Over budget: £");

    demo.onCase(MK, reference, withdrawEntry(history.get(history.size() - 1).sequence()));
    assertThat(item(MK, "mktsp", reference).content())
        .extracting(ItemContent::heading)
        .containsExactly("Withdrawn");

    done(step(MK, reference, "overspend-escalated", "", REPORTED));
    assertThat(item(MK, "mktsp", reference).content())
        .extracting(ItemContent::heading)
        .contains("Costs");
    a_scrutineer_loses_the_item_while_they_audit_its_case_blind(reference);
  }

  private void a_scrutineer_loses_the_item_while_they_audit_its_case_blind(String reference) {
    assertThat(item(SCRUTINEER, "mktsp", reference).content()).isNotEmpty();
    demo.auditBlind(SCRUTINEER);
    assertThat(casework.business().upcoming(SCRUTINEER, "mktsp").orElseThrow().items())
        .noneMatch(line -> line.reference().equals(Optional.of(reference)));
  }

  @Test
  void a_panel_that_is_told_of_a_new_case_gets_no_second_item() {
    assertThat(casework.business().upcoming(MK, "lcrp").orElseThrow().items()).isEmpty();
  }

  @Test
  void learning_reaches_the_sub_groups_without_names_before_a_meeting_is_booked() {
    String reference = "ST-2026-0003";
    TenantUser member = user("stockport", "sub-group-member");
    demo.onPeople(STOCKPORT, new PersonCommand.NamePerson(member.person(), "Wyn Astley"));
    demo.appoint(
        STOCKPORT,
        member.person(),
        "housing",
        new HoldsSeat("implementation-sub-group", "members"),
        TODAY);
    finding(reference, "Handovers were rushed.");
    finding(reference, "Nobody asked Jordan.");
    demo.onCase(
        STOCKPORT,
        reference,
        new ActionCommand.AgreeActions(
            REVIEW,
            Optional.empty(),
            Optional.empty(),
            Optional.of("Share sooner."),
            List.of(),
            Optional.of("By phone.")));
    done(step(STOCKPORT, reference, "discussion", "", NOW));
    done(step(STOCKPORT, reference, "findings", "case-summary", REPORTED));
    done(step(STOCKPORT, reference, "findings-reported", "", NOW));
    finding(reference, "An afterthought.");

    UpcomingBusiness.Line line = item(member, "implementation-sub-group", reference);
    assertThat(openWork(member, "implementation-sub-group")).contains(line.item());
    assertThat(openWork(member, "training-sub-group")).isEmpty();
    assertThat(line.meeting()).isEmpty();
    assertThat(line.content().toString())
        .contains("Handovers were rushed.", "Share sooner.", "may identify a person")
        .doesNotContain("Jordan", "afterthought");
    assertThat(item(STOCKPORT, "training-sub-group", reference).content())
        .isEqualTo(line.content());
    assertThat(casework.business().upcoming(member, "training-sub-group").orElseThrow().items())
        .isEmpty();

    demo.eraseText(STOCKPORT, reference, "were rushed");
    assertThat(item(member, "implementation-sub-group", reference).content().toString())
        .doesNotContain("were rushed");
  }

  @Test
  void a_decision_that_waits_for_a_meeting_is_listed_for_the_group() {
    String reference =
        open(
            MK,
            "learning-from-elsewhere",
            Map.of(
                "learning-source", choice("national-panel"), "learning-found", words("Invented.")));
    assertThat(item(user("mk-together", "priya-nair"), "review-group", reference).content())
        .containsExactly(new ItemContent("For decision", List.of("Invented work")));
  }

  @Test
  void a_duty_is_not_met_during_its_waiting_period() {
    TenantUser owner = user("dudley", "tessa-crane");
    String course = open(owner, "multi-agency-course", Map.of("course-completed-on", date(TODAY)));
    assertRefused(step(owner, course, "participants-survey", "", NOW), "too early");
    CaseView recorded = done(step(owner, course, "participants-survey", "", REPORTED));
    assertThat(
            recorded
                .assessment()
                .matter()
                .flatMap(matter -> matter.step("participants-survey"))
                .map(StepStatus::state))
        .contains(StepStatus.State.OPEN);
  }

  private static UpcomingBusiness.Line item(TenantUser reader, String body, String reference) {
    List<UpcomingBusiness.Line> lines =
        casework.business().upcoming(reader, body).orElseThrow().items().stream()
            .filter(line -> line.reference().equals(Optional.of(reference)))
            .toList();
    assertThat(lines).hasSize(1);
    return lines.get(0);
  }

  private static void finding(String reference, String text) {
    done(
        casework
            .learning()
            .execute(
                STOCKPORT,
                reference,
                recordFinding(text, false, "information-sharing"),
                NOW.confirmingMatches("For the panel.")));
  }

  private static Outcome<CaseView> step(
      TenantUser by, String reference, String step, String answer, CommandOptions options) {
    return casework
        .cases()
        .execute(
            by,
            reference,
            new ProgressCommand.DoStep(
                REVIEW,
                step,
                Optional.empty(),
                Optional.of(answer).filter(id -> !id.isEmpty()),
                Map.of()),
            options);
  }

  private static String open(TenantUser by, String type, Map<String, Value> answers) {
    Map<String, Value> titled = new HashMap<>(answers);
    titled.put(MatterType.TITLE, words("Invented work"));
    return demo.openMatter(by, type, titled);
  }

  private static String startReport(LocalDate covers) {
    return open(
        MK, "review-highlight-report", Map.of(PeriodReportTemplate.PERIOD_DATE, date(covers)));
  }

  private static void send(String report) throws IOException {
    done(
        demo.attachments.attach(
            MK,
            documentOf(report, "written", "period-report"),
            textFile("report.txt", "A quiet quarter."),
            NOW));
    done(step(MK, report, "written", "", REPORTED));
  }

  private static Outcome<BodyView> sentElsewhere(LocalDate covers) {
    return casework
        .duties()
        .recordDone(
            MK,
            new DutyCommand.DoDutyForPeriod(
                "assurance-highlights", Optional.of("Item 4 of the minutes."), covers),
            REPORTED);
  }

  private static List<String> states(String body, String duty) {
    return casework.duties().of(MK, body).orElseThrow().obligations(duty).stream()
        .map(owed -> owed.expected().state() + " " + owed.expected().by())
        .toList();
  }

  private static List<String> tasks(TenantUser user) {
    return casework.lists().work(user, true, 1).due().rows().stream()
        .map(ListedTask::name)
        .toList();
  }

  private static List<String> openWork(TenantUser reader, String group) {
    return casework.openBusiness().records(reader, group).orElseThrow().work().items().stream()
        .map(OpenItem::id)
        .toList();
  }
}
