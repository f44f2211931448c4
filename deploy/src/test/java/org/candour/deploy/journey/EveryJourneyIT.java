package org.candour.deploy.journey;

import com.sun.tools.attach.AttachNotSupportedException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.candour.deploy.launch.MailingDemo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;

/** Has a demo of its own, which it starts again whenever the remaining tasks are in the future. */
@Tag("long")
@Tag("story")
@DisplayName("Every type of review, through the pages to its last task")
class EveryJourneyIT {
  private static final String NAMED = System.getProperty("candour.journeys", ".*");
  private static final int MOST_WAITS = 8;

  private final List<Journey> waiting = new ArrayList<>();
  private MailingDemo demo;
  private Setting setting;

  @BeforeEach
  void start() throws IOException, AttachNotSupportedException {
    demo = MailingDemo.start("journeys-home");
    setting =
        new Setting(demo.service().baseUrl(), demo.service().systemProperties(), demo.mailServer());
  }

  @AfterEach
  void stop() {
    setting.close();
    demo.close();
  }

  @TestFactory
  Stream<DynamicTest> is_finished_with_no_more_effort_than_the_table_allows() {
    return Stream.concat(
        Story.all().stream()
            .filter(story -> story.name().matches(NAMED))
            .map(
                story ->
                    DynamicTest.dynamicTest(
                        story.name(),
                        () -> play(new Journey(setting, story, new OptionalControls()), true))),
        Stream.of(DynamicTest.dynamicTest("and the tasks that come later", this::playWhatIsLeft)));
  }

  private void play(Journey journey, boolean fromTheStart) throws IOException {
    try {
      if (fromTheStart) {
        journey.refer();
      }
      journey.play();
    } finally {
      EffortTable.writeLog(journey);
    }
    EffortTable.check(journey);
    journey.nextTask().ifPresent(later -> waiting.add(journey));
  }

  private void playWhatIsLeft() throws IOException, AttachNotSupportedException {
    List<Executable> results = new ArrayList<>();
    for (int waits = 0; !waiting.isEmpty(); waits++) {
      Assertions.assertTrue(waits < MOST_WAITS, "Some journeys never end");
      List<Journey> soon =
          waiting.stream().filter(journey -> journey.isSoon(nextTask(journey))).toList();
      List<Journey> resumed = soon.isEmpty() ? List.copyOf(waiting) : soon;
      if (soon.isEmpty()) {
        resumed.forEach(journey -> journey.effort().stop());
      }
      moveClockTo(
          resumed.stream()
              .map(EveryJourneyIT::nextTask)
              .max(Comparator.naturalOrder())
              .orElseThrow());
      waiting.removeAll(resumed);
      for (Journey journey : resumed) {
        try {
          play(journey, false);
        } catch (AssertionError failure) {
          results.add(() -> Assertions.fail(journey.story().name(), failure));
        }
      }
    }
    Assertions.assertAll(results);
  }

  private static Instant nextTask(Journey journey) {
    return journey.nextTask().orElseThrow();
  }

  /** Moves on by whole weeks, so that it is still the morning of the same weekday. */
  private void moveClockTo(Instant moment) throws IOException, AttachNotSupportedException {
    long weeks = Duration.between(setting.clock().instant(), moment).toDays() / 7 + 1;
    demo = demo.restart(setting.clockOffset().plusDays(7 * weeks));
    setting.reconnect(demo.service().systemProperties());
  }
}
