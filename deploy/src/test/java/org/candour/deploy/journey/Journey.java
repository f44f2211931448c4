package org.candour.deploy.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.deploy.simulation.SimulatedPartnership;
import org.candour.deploy.simulation.SimulatedPartnership.Turn;
import org.candour.deploy.simulation.SimulatedPartnership.Urgency;

/**
 * Plays a story in several cases side by side, so that each meeting has them all on its agenda. The
 * people of the first try the optional controls. The last is tidy, and its effort is counted.
 *
 * <p>Its people are the simulation's, in a new partnership. The test tells them only whose turn it
 * is. They start at Home, an emailed link or the public form, answer questions by their labels, and
 * press the green button.
 *
 * <p>The test does three things behind the pages. It signs people in, which accepts an emailed
 * invitation, sends waiting emails at once, and brings a booked meeting forward. When only later
 * tasks are left, the whole suite starts its demo again with the clock moved on.
 *
 * <p>Two journeys play reviews that {@code BuiltPolicy} makes from blank, with the builder's forms.
 * One is deferred and has its draft sent back. The other starts another type of review.
 */
final class Journey {
  private final Setting setting;
  private final Story story;
  private final List<Case> cases = new ArrayList<>();

  Journey(Setting setting, Story story, OptionalControls controls) {
    this.setting = setting;
    this.story = story;
    cases.add(new Case(setting, story, Optional.of(controls)));
    while (cases.size() < story.cases()) {
      cases.add(new Case(setting, story, Optional.empty()));
    }
  }

  Story story() {
    return story;
  }

  void refer() {
    cases.forEach(Case::refer);
  }

  /** Plays until nobody has anything to do today. */
  void play() {
    do {
      cases.forEach(this::playWhatCannotWait);
    } while (playWhatWaited());
    cases.forEach(Case::pause);
    if (nextTask().filter(this::isSoon).isEmpty()) {
      assertThat(cases).flatMap(Case::yetToChoose).as("Outcomes that nobody chose").isEmpty();
    }
  }

  private void playWhatCannotWait(Case played) {
    boolean more = true;
    while (more) {
      played.finishNotices();
      more = playOne(played, Urgency.AT_ONCE);
    }
  }

  /**
   * Gives each case one of the most urgent tasks that waited. The last goes first, so that its item
   * is not the one that a meeting opens with.
   */
  private boolean playWhatWaited() {
    for (Urgency urgency : Urgency.values()) {
      boolean any = false;
      for (int last = cases.size() - 1; last >= 0; last--) {
        any |= playOne(cases.get(last), urgency);
      }
      if (any) {
        return true;
      }
    }
    return false;
  }

  private boolean playOne(Case played, Urgency urgency) {
    List<Turn> turns = played.ready(urgency);
    if (!turns.isEmpty()) {
      played.doOneOf(turns, cases);
    }
    return !turns.isEmpty();
  }

  /** Returns when every case will have a task again, or nothing if they are all over. */
  Optional<Instant> nextTask() {
    SimulatedPartnership partnership = setting.partnership(story.policy());
    return cases.stream()
        .map(Case::reference)
        .filter(reference -> !partnership.isOver(reference))
        .map(
            reference ->
                partnership
                    .nextTask(reference)
                    .orElseThrow(
                        () ->
                            new AssertionError(
                                "The journey cannot go on. Its tasks: "
                                    + partnership.describe(reference))))
        .max(Comparator.naturalOrder());
  }

  /** Whether a task at this time is part of the review, rather than a check long after it. */
  boolean isSoon(Instant task) {
    return task.isBefore(setting.clock().instant().plus(Duration.ofDays(60)));
  }

  Effort effort() {
    return cases.get(cases.size() - 1).effort();
  }

  List<String> log() {
    return Stream.of(
            effort().log(),
            List.of("", "The first case on the agenda:"),
            cases.get(0).effort().log())
        .flatMap(List::stream)
        .toList();
  }
}
