package org.candour.deploy.journey;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.AttachNotSupportedException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.SharedService;
import org.candour.deploy.simulation.SimulatedPartnership;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@DisplayName("A rapid review, through the pages")
class MainJourneysIT {
  private static Setting setting;

  @BeforeAll
  static void connect() throws IOException, AttachNotSupportedException {
    MailingDemo demo = SharedService.withMail();
    setting =
        new Setting(demo.service().baseUrl(), demo.service().systemProperties(), demo.mailServer());
  }

  @AfterAll
  static void disconnect() {
    setting.close();
  }

  @TestFactory
  Stream<DynamicTest> is_finished_with_no_more_effort_than_the_table_allows() {
    // A form that the partnerships share has its controls tried once.
    OptionalControls controls = new OptionalControls();
    return Story.all().stream()
        .filter(Story::main)
        .map(story -> DynamicTest.dynamicTest(story.name(), () -> play(story, controls)));
  }

  /** The shared demo's clock cannot move, so a check of an action's impact is left to come. */
  private static void play(Story story, OptionalControls controls) throws IOException {
    Journey journey = new Journey(setting, story, controls);
    try {
      journey.refer();
      journey.play();
    } finally {
      EffortTable.writeLog(journey);
    }
    assertThat(journey.nextTask().filter(journey::isSoon)).isEmpty();
    EffortTable.check(journey);
  }

  @Test
  void every_type_of_review_has_a_story_and_every_story_has_its_counts() throws IOException {
    List<Story> stories = Story.all();
    assertThat(SimulatedPartnership.policies())
        .isNotEmpty()
        .allSatisfy(
            (id, policy) ->
                assertThat(
                        stories.stream()
                            .filter(story -> story.policy().equals(id))
                            .map(Story::type)
                            .distinct())
                    .containsExactlyInAnyOrderElementsOf(SimulatedPartnership.reviewTypes(policy)));
    assertThat(EffortTable.committed().keySet())
        .containsExactlyInAnyOrderElementsOf(stories.stream().map(Story::name).toList());
  }
}
