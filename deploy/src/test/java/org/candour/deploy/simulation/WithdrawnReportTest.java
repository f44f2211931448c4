package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.StageView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
@DisplayName("A withdrawn report")
class WithdrawnReportTest {
  @Test
  void says_so_and_is_notified_to_the_national_panel() throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, new Policy("kent", false), 1);
      TenantUser manager = world.manager();
      FigureChecks figures = new FigureChecks(world);
      Simulation simulation =
          new Simulation(
              world,
              Observer.NONE,
              Event.without(
                  Simulation.TALLIED_EVENTS,
                  Map.of(
                      "the year must have one published review", List.of(Event.HISTORY_IMPORTED))),
              false);
      String reference =
          simulation.refer(
              world.framework().reviews().get("rapid-review"),
              new Plot(world.dice(), Plot.Depth.DEEP, Optional.of("report")));
      simulation.finish();
      ReviewStatus before = review(world, reference);
      world.clock().advance(Duration.ofDays(3));

      Attempts.submit(
          world.services().publications()::execute,
          manager,
          reference,
          new PublicationCommand.WithdrawRelease(before.review(), "published", true, Answers.TEXT));

      assertThat(CaseState.read(world, reference).current())
          .map(Task::step)
          .containsExactly("publication-told");
      ReviewStatus after = review(world, reference);
      assertThat(
              StageView.of(
                  after,
                  ReviewProgress.of(after, world.clock().instant()),
                  world.openCase(manager, reference)))
          .filteredOn(stage -> stage.name().equals("Publication"))
          .map(StageView::state)
          .containsExactly("withdrawn");
      String year =
          Figures.yearOf(world.framework(), world.tally().review(reference).published).id();
      assertThat(
              PaperText.of(
                  world
                      .casework()
                      .periodReports()
                      .paper(manager, new ReportKey("partners-yearly-report", year))
                      .orElseThrow()))
          .contains(
              "We published 1 review this year. It has since been withdrawn.", ", withdrawn ");
      world.tally().review(reference).withdrawn = world.clock().today();
      figures.check();
      assertThat(figures.findings().disagreements()).isEmpty();

      simulation.resume(reference);
      simulation.finish();

      assertThat(simulation.faults()).map(Throwable::getCause).isEmpty();
      assertThat(review(world, reference).step("publication-told").orElseThrow().earlier())
          .hasSize(1);
      assertThat(review(world, reference).ended().map(ReviewEnding::when))
          .isEqualTo(before.ended().map(ReviewEnding::when));
    }
  }

  private static ReviewStatus review(World world, String reference) {
    return CaseState.read(world, reference).assessment().reviews().get(0);
  }
}
