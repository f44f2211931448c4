package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.candour.config.example.PlayedReview;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A review in which MK Together's panel decides that neither threshold is met")
class DisputedThresholdTest {
  private static final Framework POLICY = new Author("frameworks/mk-together").framework();

  private static PlayedReview child() {
    Map<String, Value> facts =
        Map.of(
            "subject",
            new Value.Choice("child"),
            "abuse",
            new Value.Choice("suspected"),
            "died",
            new Value.YesNo(true),
            "place",
            new Value.Choice("our-area"),
            "threshold-disputed",
            new Value.YesNo(true));
    return PlayedReview.refer(POLICY, POLICY.pathway("child-rapid-review").orElseThrow(), facts)
        .orElseThrow();
  }

  private static PlayedReview decided(PlayedReview played, String outcome) {
    assertThat(played.take(played.status("threshold-dispute").step(), outcome)).isEmpty();
    return played;
  }

  @Test
  void ends() {
    PlayedReview played = decided(child(), "neither");

    assertThat(played.status().closed()).isPresent();
    assertThat(played.status("national-panel-outcome").state())
        .isEqualTo(StepStatus.State.NOT_ASKED);
    assertThat(decided(child(), "statutory-review").status().closed()).isEmpty();
  }

  @Test
  void goes_on_and_says_why_if_the_national_panel_was_notified() {
    PlayedReview played = child();
    assertThat(played.take(played.status("national-panel-notice").step(), "")).isEmpty();

    decided(played, "neither");

    assertThat(played.status().closed()).isEmpty();
    assertThat(played.status("national-panel-outcome").isDone()).isFalse();
    assertThat(played.status("threshold-dispute").outcomeLabel().orElseThrow())
        .contains("The review goes on", "National Panel notified");
  }
}
