package org.candour.web.meetings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.day;

import java.util.List;
import java.util.Map;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

class AgendaFormTest {
  @Test
  void offers_no_date_after_the_soonest_deadline() {
    StepStatus decision =
        CasePageFixture.withStep("dudley", "pack-shared")
            .advance()
            .reported(
                new ReviewEvent.FactsRecorded(
                    Map.of(
                        "incident-on", day("2026-02-23"),
                        "council-aware", day("2026-02-24"))))
            .view()
            .assessment()
            .reviews()
            .get(0)
            .step("rapid-review")
            .orElseThrow();

    List<String> limits = AgendaForm.limits(decision.due());

    assertThat(limits.get(0)).startsWith("Decision due by ");
    assertThat(limits).anyMatch(limit -> limit.startsWith("Not before "));
    assertThat(limits).noneMatch(limit -> limit.contains("Not after"));
  }
}
