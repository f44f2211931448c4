package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.submitted;

import java.time.LocalDate;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of a delay")
class DelayPagesTest {
  @Test
  void ask_for_each_missing_detail() {
    CasePageFixture fixture = CasePageFixture.rapidReview();
    assertThat(submitted(DelayController.flow(fixture.view(), "review-1"), formData()))
        .contains(
            "Record a delay", "Select what is holding up", "Enter the date to review the delay");
    CaseView delayed =
        fixture
            .with(
                new DelayEvent.DelayStarted(
                    "review-1",
                    DelayKind.INQUEST,
                    LocalDate.of(2026, 3, 2),
                    LocalDate.of(2026, 6, 1),
                    Map.of(DelayEvent.REASON, new Value.Text("The <coroner> asked."))))
            .view();
    assertThat(submitted(DelayController.flow(delayed, "review-1"), formData()))
        .contains("/delay/end");
    assertThat(submitted(DelayController.endFlow(delayed, "review-1"), formData()))
        .contains("Enter the date the delay ended");
  }
}
