package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.PeopleFixtures.MANAGER;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.assessment.Delay;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The delay of a review")
class DelayTest {
  private static final String REVIEW =
      CaseScenario.referred().assessment().reviews().get(0).review();
  private static final LocalDate TODAY = LocalDate.of(2026, 3, 4);
  private static final LocalDate APRIL = LocalDate.of(2026, 4, 1);
  private static final Map<String, Value> REASON =
      Map.of(DelayEvent.REASON, new Value.Text("A trial."));

  private final CaseScenario story = CaseScenario.referred().on("Wed 4 Mar 2026 9:00");
  private final CaseScenario delayed = story.by(MANAGER).does(start(TODAY.minusDays(1)));

  private static JournalEvent start(LocalDate since) {
    return new DelayEvent.DelayStarted(REVIEW, DelayKind.INQUEST, since, APRIL, REASON);
  }

  private static List<String> refusal(CaseScenario at, JournalEvent event) {
    return CaseScenario.messages(at.by(MANAGER).isRefused(event));
  }

  private static Optional<Task> task(CaseScenario at) {
    return new CaseTasks(at.caseFile(), at.assessment())
        .all().stream()
            .filter(
                task -> task.kind() == Task.Kind.REVIEW_DELAY && task.isCurrent(at.now().instant()))
            .findFirst();
  }

  @Test
  void moves_no_deadline() {
    assertThat(delayed.assessment().reviews().get(0).delay())
        .map(Delay::periodText)
        .contains("Delayed for an inquest since 3 March 2026");
    assertThat(delayed.assessment().open()).isEqualTo(story.assessment().open());
  }

  @Test
  void is_an_overdue_task_until_it_is_reviewed_or_ended() {
    CaseScenario neglected = delayed.on("Mon 1 Jun 2026 9:00");
    assertThat(task(delayed)).isEmpty();
    assertThat(task(neglected).orElseThrow().isOverdue(neglected.now().instant())).isTrue();
    assertThat(
            task(
                neglected
                    .by(MANAGER)
                    .does(
                        new DelayEvent.DelayReviewed(
                            REVIEW, DelayKind.INQUEST, TODAY, APRIL.plusMonths(4), REASON))))
        .isEmpty();
    assertThat(task(neglected.by(MANAGER).does(new DelayEvent.DelayEnded(REVIEW, APRIL))))
        .isEmpty();
  }

  @Test
  void never_overlaps_another() {
    assertThat(refusal(delayed, start(TODAY)))
        .containsExactly("This review has been delayed since 3 March 2026.");
    CaseScenario ended = delayed.by(MANAGER).does(new DelayEvent.DelayEnded(REVIEW, TODAY));
    assertThat(refusal(ended, start(TODAY.minusDays(1))))
        .containsExactly("The delay cannot start before the last one ended on 4 March 2026.");
    assertThat(ended.by(MANAGER).does(start(TODAY)).assessment().reviews().get(0).delays())
        .map(Delay::isOpen)
        .containsExactly(false, true);
  }

  @Test
  void needs_the_business_unit_a_reason_and_possible_dates() {
    assertThat(CaseScenario.messages(story.by(PeopleFixtures.OFFICER).isRefused(start(TODAY))))
        .containsExactly("Only the business unit can record a delay.");
    assertThat(
            refusal(
                story,
                new DelayEvent.DelayStarted(REVIEW, DelayKind.OTHER, APRIL, TODAY, Map.of())))
        .containsExactly(
            "Enter the reason for the delay.",
            "The delay must start on or before 4 March 2026.",
            "The date to review the delay must be in the 12 months after 4 March 2026.");
    assertThat(refusal(story, new DelayEvent.DelayEnded(REVIEW, TODAY)))
        .containsExactly("This review is not delayed.");
  }

  @Test
  void keeps_its_cause() {
    assertThat(
            refusal(
                delayed,
                new DelayEvent.DelayReviewed(REVIEW, DelayKind.OTHER, TODAY, APRIL, REASON)))
        .containsExactly("The cause of an open delay cannot be changed.");
  }
}
