package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.engine.assessment.ReviewStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
@Tag("long")
@Tag("database")
@DisplayName("A rapid review that leads into a learning exercise")
class ChainedReviewTest {

  @Test
  void is_finished_from_its_tasks_and_counted_once() throws Exception {
    try (InstallationFixture installation = InstallationFixture.create()) {
      World world = World.open(installation, new Policy("mk-together", false), 1);
      FigureChecks figures = new FigureChecks(world);
      Simulation simulation = new Simulation(world, Observer.NONE, List.of(), false);
      String reference =
          simulation.refer(
              world.framework().reviews().get("child-rapid-review"),
              new Plot(world.dice(), Plot.Depth.DEEP, Optional.of("cle")));
      simulation.finish();

      assertThat(simulation.faults()).map(Throwable::getCause).isEmpty();
      List<ReviewStatus> reviews = CaseState.read(world, reference).assessment().reviews();
      assertThat(reviews).hasSize(2).allMatch(CaseState::hasEnded);
      assertThat(reviews.get(1).step("suitability").orElseThrow().sequence())
          .isEqualTo(reviews.get(0).step("recommendation").orElseThrow().sequence());
      figures.checkCounting();
      assertThat(figures.findings().disagreements()).isEmpty();
    }
  }
}
