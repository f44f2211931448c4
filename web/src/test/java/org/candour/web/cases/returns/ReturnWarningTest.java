package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An answer in a return that is not the one that the policy needs")
class ReturnWarningTest {
  private static final String STEP = "scoping-returned";
  private static final String WARNING = "“Have you secured your records?” is answered “No”.";

  private static ReturnsPage.Group afterAnswering(boolean secured) {
    CaseView view =
        CasePageFixture.withStep("dudley", STEP)
            .with(new AgencyEvent.AgenciesNamed("review-1", Set.of("icb")))
            .reported(
                new ProgressEvent.StepDone(
                    "review-1",
                    STEP,
                    Optional.of("icb"),
                    Optional.of("return"),
                    Map.of("records-secured", new Value.YesNo(secured))))
            .view();
    CaseQuestions questions = new CaseQuestions(view, List.of(), false, Map.of(), List.of());
    return new ReturnsPageBuilder(view, Map.of(), Map.of(), true)
        .build(Optional.empty(), List.of(), questions, Optional.empty(), 1)
        .groups()
        .get(0);
  }

  @Test
  void is_quoted_on_the_overview_and_in_the_list_of_returns() {
    ReturnsPage.Group group = afterAnswering(false);

    ReturnRow row = group.section().rows().get(0);
    assertThat(row.warning()).isEqualTo(WARNING);
    assertThat(row.colour()).isEqualTo("yellow");
    assertThat(group.received().get(0).summary()).endsWith(WARNING);
  }

  @Test
  void is_not_confused_with_the_right_answer_or_with_none() {
    ReturnsPage.Group group = afterAnswering(true);

    ReturnRow row = group.section().rows().get(0);
    assertThat(row.warning()).isEmpty();
    assertThat(row.colour()).isEqualTo("green");
    assertThat(group.received().get(0).summary()).doesNotContain("is answered");
  }
}
