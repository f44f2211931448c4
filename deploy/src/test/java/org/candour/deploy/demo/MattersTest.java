package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.agreeActions;
import static org.candour.deploy.fixture.Commands.agreed;
import static org.candour.deploy.fixture.Commands.arrival;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.because;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.nameAgency;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.meetings.MeetingView;
import org.candour.application.reviews.reports.PaperDispatch;
import org.candour.application.work.worklist.ChangeCursor;
import org.candour.deploy.fixture.EarlierRelease;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.MatterAnswers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Matters, in the demo partnerships")
class MattersTest {
  private static final TenantUser MANAGER = mk("grace-adeyemi");
  private static final TenantUser CHAIR = mk("fiona-garrick");
  private static final TenantUser DUDLEY = user("dudley", "angela-dunn");
  private static final String RISKS = "assurance-risk";

  @AutoClose private static final DemoFixture demo = DemoFixture.copyOf("dudley", "mk-together");
  private static final Casework casework = demo.casework;

  @Test
  void are_in_no_list_count_search_or_feed_of_cases() {
    long cases = casework.lists().cases(MANAGER, "", 1).total();
    long live = casework.home().view(MANAGER).orElseThrow().reviews().total();

    CaseView risk = done(openRisk(MANAGER, Map.of("title", words("Zeppelin shortage"))));

    assertThat(risk.reference()).startsWith("RISK-2026-");
    assertThat(risk.assessment().caseDuties()).isEmpty();
    assertThat(risk.title()).doesNotContain("Zeppelin");
    assertThat(casework.lists().cases(MANAGER, "", 1).total()).isEqualTo(cases);
    assertThat(casework.home().view(MANAGER).orElseThrow().reviews().total()).isEqualTo(live);
    assertThat(casework.lists().find(MANAGER, "Zeppelin", 1).rows()).isEmpty();
    assertThat(casework.lists().changed(MANAGER, ChangeCursor.of("0").orElseThrow()).toString())
        .contains("MK-2026-")
        .doesNotContain("RISK-");
    assertThat(row(MANAGER, risk.reference()).title()).isEqualTo("Zeppelin shortage");
  }

  @Test
  void have_tasks_that_say_what_type_of_business_they_are_about() {
    String risk = done(openRisk(MANAGER, Map.of("title", words("Airship shortage")))).reference();

    List<ListedTask> tasks =
        IntStream.rangeClosed(1, casework.lists().work(MANAGER, false, 1).due().pages())
            .boxed()
            .flatMap(page -> casework.lists().work(MANAGER, false, page).due().rows().stream())
            .toList();

    assertThat(tasks)
        .filteredOn(task -> task.reference().equals(risk))
        .isNotEmpty()
        .allMatch(task -> task.about().equals("Assurance risk, " + risk));
    assertThat(tasks)
        .anyMatch(task -> task.reference().startsWith("MK-"))
        .noneMatch(task -> task.about().contains("MK-"));
  }

  @Test
  void cannot_be_linked_to_a_case() {
    String risk = done(openRisk(CHAIR, Map.of())).reference();
    String aCase = casework.lists().cases(MANAGER, "", 1).rows().get(0).reference();
    CaseLinkCommand link = new CaseLinkCommand.LinkCase(risk, CaseLinkEvent.Relation.OTHER);

    assertRefused(
        casework.caseLinks().execute(MANAGER, aCase, link, NOW), "Only cases can be linked");
    assertThat(casework.caseLinks().view(MANAGER, aCase).orElseThrow().cases())
        .noneMatch(linked -> linked.reference().equals(risk));
  }

  @Test
  void keep_every_score_and_show_the_direction() {
    String risk = done(openRisk(CHAIR, Map.of())).reference();
    rescore(risk, "1");
    done(decide(risk, "keep", NOW));

    MatterView matter = row(CHAIR, risk);
    assertThat(matter.scores()).extracting(MatterAnswers.Score::value).containsExactly(12, 4);
    assertThat(matter.direction()).contains(MatterView.Direction.DOWN);
    assertThat(matter.nextDue()).contains(LocalDate.of(2026, 12, 1));
  }

  @Test
  void refuse_a_score_outside_the_scale_and_a_review_date_that_has_passed() {
    assertRefused(openRisk(CHAIR, Map.of("likelihood", choice("6"))), "must be one of");
    assertRefused(openRisk(CHAIR, Map.of("next-review", day("2026-06-09"))), "has already passed");
    assertRefused(openRisk(mk("nina-calloway"), Map.of()), "can only be opened by");
  }

  @Test
  void go_on_the_boards_next_agenda_when_escalated_and_follow_a_cancelled_meeting() {
    String risk = done(openRisk(CHAIR, Map.of())).reference();
    rescore(risk, "5");
    CaseView.MeetingLink first = done(decide(risk, "escalate", NOW)).meetings().get(0);
    assertThat(first.body()).isEqualTo("mktsp");
    assertThat(row(CHAIR, risk).status()).isEqualTo("Escalated");

    demo.atMeeting(MANAGER, "mktsp", first.meeting(), new ScheduleCommand.CancelMeeting("Snow"));
    MeetingView next =
        done(
            casework
                .meetings()
                .call(
                    MANAGER,
                    "mktsp",
                    new OnDate(LocalDate.of(2026, 7, 29)),
                    MeetingMode.REMOTE,
                    NOW));

    assertThat(next.cases().values()).extracting(MeetingView.CaseLabel::reference).contains(risk);
  }

  @Test
  void list_a_case_without_giving_access_to_it() {
    String listed = casework.lists().cases(MANAGER, "", 1).rows().get(0).reference();
    Map<String, Value> answer = Map.of("related-cases", words(listed));
    String risk = done(openRisk(MANAGER, answer)).reference();

    assertThat(row(CHAIR, risk).answer("related-cases")).isEqualTo(listed);
    assertThat(casework.matters().openableCases(CHAIR, row(CHAIR, risk))).isEmpty();
    assertThat(casework.cases().view(CHAIR, listed)).isEmpty();
    assertRefused(openRisk(CHAIR, answer), "There is no case " + listed);
    assertRefused(
        openRisk(MANAGER, Map.of("related-cases", words(listed + ", " + listed))),
        "each listed once");
    assertThat(casework.matters().register(mk("nina-calloway"), RISKS).orElseThrow().matters())
        .isEmpty();
  }

  @Test
  void take_a_reason_to_close_with_an_open_action() {
    String risk = done(openRisk(CHAIR, Map.of())).reference();
    demo.onCase(MANAGER, risk, agreeActions(agreed("Recruit", "icb", LocalDate.of(2026, 9, 1))));
    rescore(risk, "1");

    assertRefused(decide(risk, "close", NOW), "1 action is still open");
    done(decide(risk, "close", because("It has moved to the council.")));
    assertThat(row(CHAIR, risk).status()).isEqualTo("Closed");
  }

  @Test
  void are_kept_apart_from_cases() {
    String risk = done(openRisk(MANAGER, Map.of())).reference();

    assertRefused(
        demo.attempt(
            MANAGER,
            risk,
            new ReviewCommand.OpenReview("death-in-care", "mkcc", Map.of(), Map.of())),
        "kept apart");
  }

  @Test
  void meet_the_recurring_duty_that_opens_them_once_finished() {
    String audit =
        demo.openMatter(
            MANAGER,
            "section-11-audit",
            Map.of(
                "title", text(), "audit-standards", text(), "assessments-due", day("2026-06-30")));
    demo.onCase(MANAGER, audit, nameAgency("org-1"));
    CaseView asked = demo.view(mk("nina-calloway"), audit);
    assertThat(MatterView.of(asked).orElseThrow().answer("audit-standards")).isEqualTo("Invented.");
    EarlierRelease.storeWithGap(
        casework,
        mk("nina-calloway"),
        audit,
        new ProgressEvent.StepDone(
            "review-1",
            "self-assessments",
            Optional.of("org-1"),
            Optional.empty(),
            Map.of("self-assessment", text())),
        "Recorded without answers.");
    assertThat(isOwed("section-11")).isTrue();
    PaperDispatch report =
        new PaperDispatch(
            new GeneratedPaper("Report", "", List.of()),
            audit,
            new ReviewStepKey(REVIEW, "audit-report"),
            "audit-report-document",
            true);
    assertThat(report.attach(MANAGER, demo.attachments, NOW)).isEmpty();
    assertThat(report.complete(MANAGER, casework.cases(), Map.of(), NOW)).isEmpty();

    demo.deliveryGroupDecides("agreed", Map.of());

    assertThat(isOwed("section-11")).isFalse();
  }

  @Test
  void an_undated_task_says_since_when_it_has_waited() {
    CaseView dispute = demo.view(MANAGER, "DISP-2026-0001");
    LocalDate noMajority =
        dispute
            .assessment()
            .matter()
            .orElseThrow()
            .step("partners-view")
            .orElseThrow()
            .met()
            .orElseThrow()
            .day();

    assertThat(dispute.tasks())
        .singleElement()
        .extracting(shown -> shown.task().timing().since())
        .isEqualTo(noMajority)
        .isNotEqualTo(LondonTime.dayOf(DemoFixture.START));
  }

  @Test
  void a_panel_meeting_on_the_case_counts_as_that_months_meeting() {
    String review = demo.caseOf(DUDLEY, "Harold Nightingale");
    var item = new AgendaCommand.ListItem(review, REVIEW, "panel-meets");
    String booked = demo.book(DUDLEY, "sar-panel", new AtInstant(demo.clock.instant()), item);
    assertThat(panelMeetings(review)).isZero();

    for (String member : List.of("denise-harper", "jo-stanton")) {
      demo.atMeeting(DUDLEY, "sar-panel", booked, arrival(new PersonId(member)));
    }

    assertThat(panelMeetings(review)).isEqualTo(1);
    assertThat(
            casework
                .lists()
                .cases(DUDLEY, review, 1)
                .rows()
                .get(0)
                .reviews()
                .get(0)
                .progress()
                .name())
        .isEqualTo("Safeguarding Adult Review");
  }

  private static long panelMeetings(String review) {
    return demo.view(DUDLEY, review).history().stream()
        .filter(
            entry ->
                entry.effective()
                    && entry.event() instanceof ProgressEvent.StepDone done
                    && done.step().equals("panel-meets"))
        .count();
  }

  private static boolean isOwed(String duty) {
    return casework.duties().of(MANAGER, "delivery").orElseThrow().obligations(duty).stream()
        .anyMatch(owed -> owed.expected().open() && owed.expected().by().getYear() == 2026);
  }

  private static Outcome<CaseView> openRisk(TenantUser by, Map<String, Value> changes) {
    Map<String, Value> answers = new HashMap<>(score("3", "2026-09-01"));
    answers.putAll(Map.of("title", text(), "risk-description", text(), "risk-owner", text()));
    answers.putAll(changes);
    return casework.matters().open(by, RISKS, answers, NOW);
  }

  private static Map<String, Value> score(String likelihood, String next) {
    return Map.of(
        "likelihood",
        choice(likelihood),
        "severity",
        choice("4"),
        "controls",
        text(),
        "next-review",
        day(next));
  }

  private static void rescore(String risk, String likelihood) {
    demo.onCase(CHAIR, risk, doStep("rescore", score(likelihood, "2026-12-01")));
  }

  private static Outcome<CaseView> decide(String risk, String option, CommandOptions options) {
    Map<String, Value> answers = option.equals("keep") ? Map.of() : Map.of("risk-reasons", text());
    return casework
        .cases()
        .execute(
            CHAIR, risk, new DecisionCommand.Decide(REVIEW, "next-step", option, answers), options);
  }

  private static MatterView row(TenantUser reader, String reference) {
    return casework.matters().register(reader, RISKS).orElseThrow().matters().stream()
        .filter(matter -> matter.reference().equals(reference))
        .findFirst()
        .orElseThrow();
  }

  private static Value text() {
    return words("Invented.");
  }

  private static Value day(String iso) {
    return date(LocalDate.parse(iso));
  }

  private static TenantUser mk(String person) {
    return user("mk-together", person);
  }
}
