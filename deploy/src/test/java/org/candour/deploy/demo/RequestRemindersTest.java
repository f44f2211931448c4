package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.command.PeriodReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
@DisplayName("A request")
class RequestRemindersTest {
  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final TenantUser DUDLEY = user("dudley", "angela-dunn");

  /** Runs the reminder job on each of the coming days, and returns what it sent. */
  private static List<String> reminders(LearningFixture fixture, TenantUser manager, int days) {
    fixture.emails(manager);
    List<String> subjects = new ArrayList<>();
    for (int day = 0; day < days; day++) {
      fixture.advance(Duration.ofDays(1));
      fixture.casework.reminders().enqueue(manager.partnership());
      fixture
          .emails(manager)
          .forEach(mail -> mail.items().forEach(item -> subjects.add(item.subject())));
    }
    return subjects;
  }

  private static void giveAddress(LearningFixture fixture, TenantUser manager, String person) {
    fixture.setEmail(manager, new PersonId(person), person, person + "@example.org");
  }

  @Test
  void to_the_reviewer_or_for_a_section_is_chased_before_and_after_its_date() throws Exception {
    try (LearningFixture fixture = new LearningFixture()) {
      fixture.open(MK, "leon-baptiste");
      fixture.demoCase(MK, "ask-reviewer");
      giveAddress(fixture, MK, "miriam-aldous");
      String report =
          fixture.run(
              MK,
              "- { matter: annual-safeguarding-report, answers: { title: Last year, report-due: T+60 } }");
      PeriodReportService reports = fixture.casework.periodReports();
      done(
          reports.execute(
              MK,
              reports.keyOf(MK, report).orElseThrow(),
              new PeriodReportCommand.RequestSection(
                  "education", new PersonId("leon-baptiste"), fixture.today().plusDays(7)),
              NOW));

      List<String> sent = reminders(fixture, MK, 12);

      for (String task : List.of("Reply to a written request", "Write the report section")) {
        assertThat(sent)
            .filteredOn(subject -> subject.contains(task))
            .satisfiesExactly(
                first -> assertThat(first).startsWith("Reminder"),
                second -> assertThat(second).startsWith("Overdue"));
      }
    }
  }

  @Test
  void for_comments_is_chased_until_it_closes_and_for_a_briefing_around_its_target()
      throws Exception {
    try (LearningFixture fixture = new LearningFixture()) {
      fixture.open(DUDLEY, "jo-stanton");
      fixture.demoCase(DUDLEY, "Doreen Ashcroft");
      fixture.run(
          DUDLEY,
          """
          - { matter: partnership-bulletin, answers: { title: Safer sleep } }
          - { do: prepare-release, review: review-1, step: bulletin-sent, title: Safer sleep, summary: Ask every time., themes: [babies] }
          - { do: submit-release, review: review-1, step: bulletin-sent, checker: tessa-crane }
          - { by: tessa-crane, do: confirm-release, review: review-1, step: bulletin-sent }
          - { do: publish-release, review: review-1, step: bulletin-sent }
          """);
      assertThat(fixture.emails(DUDLEY).toString()).contains("Please reply by Wednesday 8 July");

      List<String> sent = reminders(fixture, DUDLEY, 33);

      assertThat(sent)
          .filteredOn(subject -> subject.contains("Comment on the draft"))
          .singleElement()
          .asString()
          .startsWith("Reminder");
      assertThat(sent)
          .filteredOn(subject -> subject.startsWith("Reminder: learning bulletin"))
          .hasSize(2);
    }
  }

  @Test
  void in_a_matter_speaks_of_no_case_or_family() throws Exception {
    try (LearningFixture fixture = new LearningFixture()) {
      fixture.open(DUDLEY, "jo-stanton");
      fixture.run(
          DUDLEY,
          """
          - { matter: multi-agency-audit, answers: { title: Neglect, audit-of: child, scope: Teenagers, timescale: A year, deadline: T+15 } }
          - { do: record-audit-subject, name: Kai Brennan, born: P14Y3M2D }
          - { do: name-agencies, review: review-1, agencies: [west-midlands-police] }
          - { do: do-step, review: review-1, step: sent }
          """);

      assertThat(fixture.emails(DUDLEY))
          .flatExtracting(RenderedMail::items)
          .isNotEmpty()
          .allSatisfy(
              item ->
                  assertThat(item.toString())
                      .doesNotContainPattern("\\b(case|family|secure your records)\\b"));
    }
  }
}
