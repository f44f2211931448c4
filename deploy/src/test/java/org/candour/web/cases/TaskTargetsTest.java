package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.refusal;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.StepTarget;
import org.candour.application.common.command.TargetCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.work.home.CaseTaskList;
import org.candour.application.work.reminders.ReminderService;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The business unit's targets for undated tasks")
class TaskTargetsTest {
  private static final PartnershipId MK = new PartnershipId("mk-together");
  private static final TenantUser GRACE = Values.user("mk-together", "grace-adeyemi");
  private static final TenantUser MARTIN = Values.user("mk-together", "martin-ellery");
  private static final TenantUser SCRUTINEER = Values.user("mk-together", "imran-qureshi");
  private static final LocalDate TARGET = LocalDate.of(2026, 6, 12);

  /** A task that waits behind another of the unit's, and a step that cannot start yet. */
  private static final String QUEUED = "terms-drafted";

  private static final String WAITING = "draft-report";

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("mk-together");
  private final String reference = demo.runScript(MK, "review-panel");

  private static TargetCommand.SetTargets targets(LocalDate day, String... steps) {
    return new TargetCommand.SetTargets(
        Stream.of(steps)
            .map(step -> new TargetCommand.SetTargets.Target(REVIEW, step, Optional.of(day)))
            .toList());
  }

  private TargetsForm form(TenantUser user) {
    return TargetsForm.of(demo.view(user, reference));
  }

  private org.jsoup.nodes.Document page(TenantUser user) {
    return Jsoup.parse(RenderedPages.html(form(user).flow().show()));
  }

  private static String field(String step) {
    return TargetEvent.TargetSet.field(REVIEW, step);
  }

  private Map<String, List<ListedTask>> datedLists() {
    var lists = demo.casework.lists();
    var home = demo.casework.home();
    var any = ListRows.WorkFilter.Due.ALL;
    var everyones = new ListRows.WorkFilter(false, any);
    return Map.of(
        "own work in the API",
        lists.work(GRACE, true, 1).due().rows(),
        "everyone's work in the API",
        lists.tasksWithoutDeadline(GRACE, false),
        "everyone's deadlines",
        lists.work(GRACE, everyones, 1).due().rows(),
        "the scrutineer's",
        lists.work(SCRUTINEER, everyones, 1).due().rows(),
        "Mine",
        home.tasks(GRACE, any, 1, false).orElseThrow().page().rows(),
        "Team",
        home.unitTasks(MARTIN, TeamTasks.Whose.TEAM, any, 1, false)
            .orElseThrow()
            .tasks()
            .page()
            .rows(),
        "the case",
        home.inCase(GRACE, reference).orElseThrow().rows().stream()
            .map(CaseTaskList.Row::listed)
            .toList());
  }

  private void assertOnEveryList() {
    datedLists()
        .forEach(
            (name, rows) ->
                assertThat(rows)
                    .as(name)
                    .filteredOn(row -> row.name().equals("Draft the terms of reference"))
                    .singleElement()
                    .matches(row -> row.dueBefore().equals(LondonTime.endOf(TARGET)))
                    .matches(row -> !row.overdue() && row.rule().isEmpty()));
    assertThat(demo.casework.lists().undatedTasks(GRACE, false))
        .extracting(ListedTask::name)
        .doesNotContain("Draft the terms of reference");
  }

  private List<String> mail() {
    new ReminderService(demo.casework.cases().queries()).enqueue(MK);
    demo.advance(Duration.ofMinutes(10));
    return demo.mail(MK).stream().map(mail -> mail.subject() + mail.items()).toList();
  }

  @Test
  void agree_on_every_list_send_no_email_and_are_never_overdue() {
    demo.setEmail(GRACE, GRACE.person(), "Grace Adeyemi", "grace@example.org");
    demo.setEmail(GRACE, MARTIN.person(), "Martin Ellery", "martin@example.org");
    mail();
    assertThat(demo.view(GRACE, reference).tasks())
        .anyMatch(shown -> shown.task().step().equals(QUEUED) && shown.task().rank().queued());

    demo.onCase(MARTIN, reference, targets(TARGET, QUEUED, WAITING));

    assertThat(mail()).isEmpty();
    assertOnEveryList();
    assertThat(page(SCRUTINEER).select("tr:contains(Target: 12 Jun) th").eachText())
        .satisfiesExactly(
            terms -> assertThat(terms).startsWith("Draft the terms of reference"),
            report -> assertThat(report).startsWith("Submit the draft report"));

    demo.waitDays(5);
    assertOnEveryList();
    assertThat(mail()).noneMatch(text -> text.contains("terms of reference"));
    assertThat(page(GRACE).select("tr:contains(Target: 12 Jun)").text())
        .containsIgnoringCase("past target")
        .doesNotContain("Overdue");
  }

  @Test
  void are_set_changed_and_removed_on_one_form_that_refuses_the_past() {
    assertThat(page(SCRUTINEER).select("#targets")).isEmpty();
    assertThat(page(GRACE).select("#targets legend").eachText())
        .contains(
            "Appoint a reviewer",
            "Request management reviews",
            "Submit the draft report for sign-off")
        .doesNotContain(
            "Sign off the final report",
            "Send your management review",
            "Hold a meeting of the review panel");
    assertThat(refusal(demo.attempt(SCRUTINEER, reference, targets(TARGET, QUEUED))))
        .contains("Only the business unit");
    assertThat(refusal(demo.attempt(GRACE, reference, targets(TARGET, QUEUED, "final-report"))))
        .contains("“Sign off the final report” cannot have a target");
    assertThat(refusal(demo.attempt(GRACE, reference, targets(TARGET.plusYears(45), QUEUED))))
        .contains("within 5 years");

    FormData typed =
        FormData.empty().with(field(QUEUED), TARGET).with(field(WAITING), TARGET.minusDays(3));
    var past = new TargetCommand.SetTargets(form(GRACE).changes(typed));
    var refused =
        Jsoup.parse(
            RenderedPages.html(
                form(GRACE)
                    .flow()
                    .submit(
                        typed,
                        options -> demo.attempt(GRACE, reference, past),
                        "/",
                        FlashMessage.TARGETS_SAVED)));
    assertThat(refused.select("#targets details[open] .govuk-error-message").text())
        .contains("“Submit the draft report for sign-off” must be today or in the future");
    assertThat(refused.select("[name=" + field(QUEUED) + "-day]").val()).isEqualTo("12");
    assertThat(form(GRACE).steps()).allMatch(step -> step.on().isEmpty());

    demo.onCase(GRACE, reference, targets(TARGET, QUEUED, WAITING));
    demo.waitDays(5);
    assertThat(page(GRACE).select("[name=" + field(WAITING) + "-day]").val()).isEqualTo("12");
    var changes = form(GRACE).changes(FormData.empty().with(field(QUEUED), TARGET));
    assertThat(changes)
        .as("a target that has passed can stay")
        .containsExactly(new TargetCommand.SetTargets.Target(REVIEW, WAITING, Optional.empty()));
    CaseView view = demo.onCase(GRACE, reference, new TargetCommand.SetTargets(changes));
    assertThat(StepTarget.daysIn(view, view.assessment().reviews().get(0)))
        .isEqualTo(Map.of(QUEUED, TARGET));
    assertThat(form(GRACE).flow().errors(FormData.empty().with(field("begin"), TARGET)))
        .as("a task that was completed while the form was open")
        .hasSize(1);
  }
}
