package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.stepDone;

import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Guidance on a tab of the case")
class StepGuidanceTest {
  @Test
  void appears_where_its_step_is_done_once_the_step_can_be_done() {
    CasePageFixture kent = CasePageFixture.withStep("kent", "papers-sent");
    assertThat(CaseHeader.of(kent.view(), "/meetings").guidance()).isEmpty();

    kent.with(stepDone("review-1", "summaries-requested"));

    assertThat(CaseHeader.of(kent.view(), "/meetings").guidance())
        .isNotEmpty()
        .isEqualTo(kent.type.step("papers-sent").orElseThrow().labels().guidance());
    assertThat(CaseHeader.of(kent.view(), "/report").guidance()).isEmpty();
  }
}
