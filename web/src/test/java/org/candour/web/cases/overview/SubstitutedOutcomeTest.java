package org.candour.web.cases.overview;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.application.cases.CaseView;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.web.CasePageFixture;
import org.candour.web.cases.CasePageFactory;
import org.junit.jupiter.api.Test;

class SubstitutedOutcomeTest {
  private final CaseView view = CasePageFixture.overturned().view();

  @Test
  void is_the_endorsers_on_the_overview() {
    ReviewStatus review = view.assessment().reviews().get(0);
    OutcomeView shown = OutcomeView.of(ReviewOutcome.of(review).orElseThrow(), review, view, "");

    assertThat(shown.outcome()).isEqualTo("Serious Case Review");
    assertThat(shown.toString()).contains("by SCR National Panel").doesNotContain("Chair");
  }

  @Test
  void leaves_the_original_decision_in_the_completed_steps() {
    assertThat(new CasePageFactory(view).steps().toString())
        .containsPattern("Chair.s decision recorded, \\w+=No Serious Case Review");
  }
}
