package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.Disagreement;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The form that settles a disagreement")
class SettlementFormTest {
  @Test
  void shows_the_disagreement_and_starts_from_its_proposal() {
    Map<String, Value> proposed =
        Map.of(
            "reasons",
            new Value.Text("It was serious."),
            "recurrent-themes",
            new Value.YesNo(true));
    CasePageFixture kent =
        CasePageFixture.rapidReview()
            .advance()
            .reported(
                new DecisionEvent.DisagreementRaised(
                    "review-1",
                    "decision",
                    Disagreement.toAnswers("Too soon.", Optional.of("lcspr"), proposed),
                    Optional.empty()));
    StepForm form =
        StepForm.of(
                kent.view(),
                new StepForm.Target("review-1", "decision", "settle-disagreement"),
                FormData.empty())
            .orElseThrow();

    assertThat(form.initialData().text("answer-reasons")).isEqualTo("It was serious.");
    assertThat(form.initialData().text("answer-recurrent-themes")).isEqualTo("yes");
    assertThat(TestPageRenderer.html(form.flow(NoticePanel::none, List::of).show()))
        .contains("Proposed but not agreed: ", "Too soon.", "It was serious.")
        .containsPattern("value=\"lcspr\"[^>]* checked");
  }
}
