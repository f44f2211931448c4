package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.builder.Author.STEPS;

import org.candour.domain.pathway.TimeLimit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The step form")
class StepTimingFormTest {
  private final Author author = Author.ofTemplate();

  @Test
  void counts_a_returns_deadline_from_the_request_by_default() {
    author.save(
        STEPS, "name: Chronology", "who: each involved agency", "deadline: within", "within: 15");
    assertThat(author.review().step("chronology").orElseThrow().limits())
        .singleElement()
        .matches(TimeLimit::countsFromRequest)
        .matches(limit -> limit.rule().text().endsWith("of the request."));
  }

  @Test
  void lets_a_group_decide_without_a_meeting() {
    author.save(STEPS + ".decision", "without-meeting: yes");
    assertThat(author.review().step("decision").orElseThrow().withoutMeeting()).isTrue();
  }

  @Test
  void refuses_both_for_one_persons_task() {
    assertThat(
            author.errors(
                STEPS,
                "name: Ring",
                "who: business-manager",
                "without-meeting: yes",
                "deadline: within",
                "within: 2",
                "within-of: the request"))
        .satisfiesExactlyInAnyOrder(
            error -> assertThat(error).contains("panel or group"),
            error -> assertThat(error).contains("has a request"));
  }
}
