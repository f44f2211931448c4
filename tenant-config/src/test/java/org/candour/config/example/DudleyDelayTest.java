package org.candour.config.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.config.BundledFrameworks;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Delay;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.FamilyFields;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@DisplayName("A delay in Dudley")
class DudleyDelayTest {
  private static final PartnershipId DUDLEY = new PartnershipId("dudley");
  private static final String TYPE = "safeguarding-adult-review";

  private static ExampleCase commissioned(int version) {
    return ExampleCase.after(
            BundledExamples.suiteOf(DUDLEY, version),
            "commissioned",
            BundledFrameworks.framework(DUDLEY, version))
        .orElseThrow();
  }

  private static ReviewStatus start(ExampleCase at) {
    LocalDate today = LondonTime.dayOf(at.now());
    return at.record(
            new DelayEvent.DelayStarted(
                at.review(TYPE),
                DelayKind.INQUEST,
                today,
                today.plusMonths(2),
                Map.of(DelayEvent.REASON, new Value.Text("An inquest."))))
        .reviews()
        .get(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 6})
  void follows_the_released_fact(int version) {
    ExampleCase at = commissioned(version);
    for (boolean delayed : List.of(true, false)) {
      assertThat(
              at.record(
                      new ReviewEvent.FactsRecorded(
                          Map.of("sar-delayed", new Value.YesNo(delayed))))
                  .reviews()
                  .get(0)
                  .delays())
          .map(Delay::isOpen)
          .containsExactly(delayed);
    }
  }

  @Test
  void opens_the_steps_of_an_earlier_version() {
    assertThat(start(commissioned(5)).step("delay-explained"))
        .map(StepStatus::state)
        .contains(StepStatus.State.OPEN);
  }

  @Test
  void owes_a_notice_for_each_delay_and_updates_while_it_lasts() {
    ExampleCase at = commissioned(6);
    String review = at.review(TYPE);
    assertThat(start(at).step("delay-update").orElseThrow().due().get(0).day()).isPresent();
    at.record(
        new FamilyEvent.RelativeAdded(
            "relative-1", Map.of(FamilyFields.NAME, new Value.Text("Edith"))));
    assertThat(
            at.record(
                    new ContactEvent.ContactMade(
                        review,
                        "delay-notice",
                        "relative-1",
                        Map.of(ContactFields.OUTCOME, new Value.Choice("done"))))
                .reviews()
                .get(0)
                .step("delay-notice"))
        .map(StepStatus::state)
        .contains(StepStatus.State.MET);
    assertThat(
            at.record(new DelayEvent.DelayEnded(review, LondonTime.dayOf(at.now())))
                .reviews()
                .get(0)
                .step("delay-update"))
        .map(StepStatus::isDone)
        .contains(true);
    assertThat(start(at).step("delay-notice"))
        .map(StepStatus::state)
        .contains(StepStatus.State.OPEN);
  }

  @Test
  void asks_for_a_review_date_if_it_began_with_the_released_fact() {
    ExampleCase at = commissioned(5);
    String task = "Set a date to review the delay";
    LocalDate today = LondonTime.dayOf(at.now());
    assertThat(
            at.tasks(
                at.record(
                    new ReviewEvent.FactsRecorded(Map.of("sar-delayed", new Value.YesNo(true))))))
        .contains(task);
    assertThat(
            at.tasks(
                at.record(
                    new DelayEvent.DelayReviewed(
                        at.review(TYPE),
                        DelayKind.INQUEST,
                        today,
                        today.plusMonths(2),
                        Map.of(DelayEvent.REASON, new Value.Text("An inquest."))))))
        .doesNotContain(task);
  }
}
