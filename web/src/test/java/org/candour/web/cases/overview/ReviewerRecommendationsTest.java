package org.candour.web.cases.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.actions.ProposalsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.ProposalEvent.RecommendationProposed;
import org.candour.engine.actions.ActionValidator;
import org.candour.engine.assessment.PlanProposals;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

class ReviewerRecommendationsTest {
  private static final Map<String, Value> WORDS = Map.of(Recommended.TEXT, new Value.Text("Ask."));

  @Test
  void numbers_a_proposal_after_the_plan_even_if_the_reviewer_cannot_see_that() {
    CasePageFixture scenes =
        CasePageFixture.first(fixture -> ActionValidator.needsMeasures(fixture.type));
    scenes.with(new RecommendationProposed("proposal-1", "review-1", Optional.empty(), WORDS));
    CaseView before = scenes.view();
    scenes.with(new Recommended("recommendation-1", "review-1", Optional.empty(), WORDS));
    CaseView view = scenes.view();
    PlanProposals.UsedNumbers used = PlanProposals.UsedNumbers.in(view.history());

    assertThat(number(before, before.proposals())).isEqualTo("1");
    assertThat(number(view, view.proposals())).isEqualTo("2");
    assertThat(number(before, PlanProposals.in(before.history(), used))).isEqualTo("2");
  }

  private static String number(CaseView view, PlanProposals proposals) {
    ProposalsView proposed = new ProposalsView(view, view.assessment().reviews().get(0), proposals);
    return ReviewerRecommendations.of(proposed, true).orElseThrow().lines().get(0).number();
  }
}
