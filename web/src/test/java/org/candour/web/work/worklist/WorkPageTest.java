package org.candour.web.work.worklist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.HomeService;
import org.candour.application.work.worklist.TaskCounts;
import org.candour.engine.tasks.Task;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The work list")
class WorkPageTest {
  private final Caller caller = CasePageFixture.any().caller();

  private String render(long total, ListedTask... rows) {
    ListRows.Tasks work =
        new ListRows.Tasks(1, 2, new ListRows.Page<>(List.of(rows), 2, 25, total));
    return rendered(
        "worklist/work.vm",
        WorkPage.everyones(
            work, List.of(), caller, ListRows.WorkFilter.Due.ALL, CasePageFixture.NOW));
  }

  @Test
  void says_in_words_and_colour_that_something_is_overdue() {
    String html = render(300, row("Notify", "/cases/T-1", -200_000, false));
    assertTrue(html.contains("govuk-tag--red"), html);
    assertTrue(html.contains("2 days overdue"), html);
    assertTrue(html.contains("Showing 26 to 26 of 300"), html);
    assertTrue(html.contains("aria-label=\"Page 12\""), html);
  }

  @Test
  void lists_a_task_with_two_time_limits_once() {
    ListedTask task = row("Decisions audited", "/duties/audit", 200_000, false);
    assertThat(render(2, task, task)).containsOnlyOnce("/duties/audit\"");
  }

  private static ListedTask row(String name, String path, long secondsLeft, boolean target) {
    Task.Due due = new Task.Due(CasePageFixture.NOW.plusSeconds(secondsLeft), target, "R-1");
    return new ListedTask(
        ListedTask.Kind.WORK, name, "", path, ListedTask.Timing.of(due, CasePageFixture.NOW));
  }

  @Test
  void never_shows_a_target_as_overdue() {
    String html = render(300, row("Report", "/cases/T-1", -200_000, true));
    assertTrue(html.contains("2 days past target"), html);
    assertFalse(html.contains("days overdue"), html);
  }

  @Test
  void says_so_when_nothing_is_due() {
    assertTrue(render(0).contains("There are no tasks to show."));
  }

  @Test
  void lists_a_request_among_the_users_own_tasks() {
    ListedTask task =
        new ListedTask(
            ListedTask.Kind.RETURNED_MINUTES,
            "Change the minutes",
            "",
            "/minutes",
            ListedTask.Timing.arrived(CasePageFixture.NOW));
    WorkPage page =
        WorkPage.own(
            new HomeService.OwnTasks(ListRows.Page.of(List.of(task), 1, 25), TaskCounts.NONE),
            caller,
            ListRows.WorkFilter.Due.ALL,
            CasePageFixture.NOW);
    assertThat(rendered("worklist/work.vm", page))
        .containsOnlyOnce("Change the minutes")
        .contains("Arrived today", "Showing 1 to 1 of 1");
  }
}
