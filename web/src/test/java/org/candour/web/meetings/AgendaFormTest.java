package org.candour.web.meetings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

class AgendaFormTest {
  @Test
  void offers_no_date_after_the_soonest_deadline() {
    StepStatus decision =
        CasePageFixture.withStep("dudley", "pack-shared").advance().view().assessment().reviews().get(0).step("rapid-review").orElseThrow();

    List<String> limits = AgendaForm.limits(decision.due());

    assertThat(limits.get(0)).startsWith("Decision due by ");
    assertThat(limits).anyMatch(limit -> limit.startsWith("Not before "));
    assertThat(limits).noneMatch(limit -> limit.contains("Not after"));
  }
}
