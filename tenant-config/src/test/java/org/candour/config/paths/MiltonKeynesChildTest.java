package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Milton Keynes: a child's rapid review from referral to decision")
class MiltonKeynesChildTest {
  private final CaseDriver path = MiltonKeynesChildFixture.decided();

  @Test
  void the_panel_decides_and_the_scrutineer_agrees() {

    assertEquals(State.MET, path.step("recommendation").state());
    assertEquals(State.OPEN, path.step("scrutineer").state());
    assertThat(currentTasks()).contains("Start the rapid review report");
    ReviewStatus review = path.assessment().reviews().get(0);
    path.by("mk-together-team")
        .does(
            new ReportEvent.ReportSectionSaved(
                review.review(),
                review.type().report().orElseThrow().sections().get(0).id(),
                Map.of(ReportEvent.ReportSectionSaved.TEXT, new Value.Text("A start."))));
    assertThat(currentTasks()).contains("Finish the rapid review report");
    path.on("2026-03-19")
        .by("safeguarding-scrutineer")
        .does(path.answers("scrutineer", "agrees", Map.of()));
    assertEquals(State.OPEN, path.step("outcome-to-review-group").state());
    assertThat(currentTasks())
        .contains(
            "Prepare the rapid review report",
            "Send the outcome to the Review Group, and 3 other notices")
        .doesNotContain(
            "Tell the Review Group's chair that the log is ready",
            "Announce the start of the review");
    path.by("mk-together-team").does(path.done("outcome-to-review-group"), path.done("log-copied"));
    assertThat(currentTasks())
        .contains("Notify the Communications and Legal teams, and 1 other notice");
  }

  @Test
  void a_decision_that_is_made_again_takes_the_first_ones_findings_away() {
    CaseDriver c = MiltonKeynesChildFixture.decided();
    c.does(new ReviewEvent.FactsRecorded(Map.of("panel-suggested", CaseDriver.no())));
    c.by("safeguarding-scrutineer")
        .does(c.answers("scrutineer", "challenges", Map.of("challenge", CaseDriver.text("Why?"))));
    MiltonKeynesChildFixture.answerChallenge(c);
    assertThat(c.facts().values()).containsKey("improvements");

    c.does(
        c.decides(
            "lcrp",
            MiltonKeynesChildFixture.panel(c),
            "recommendation",
            "nfa",
            Map.of("reasons", CaseDriver.text("No criterion is met.")),
            MiltonKeynesChildFixture.ayes()));

    assertThat(c.facts().values())
        .doesNotContainKeys("improvements", "recurrent-themes", "agencies-together")
        .containsEntry("panel-suggested", CaseDriver.no());
    assertThat(c.journal().get(c.journal().size() - 1).verdict().criteria().get("MK-E-02").answer())
        .as("the criteria as they are stored with the second decision")
        .hasToString("NOT_KNOWN");
  }

  private List<String> currentTasks() {
    return new CaseTasks(path.caseFile(), path.assessment())
        .all().stream().filter(task -> task.isCurrent(path.now())).map(Task::name).toList();
  }
}
