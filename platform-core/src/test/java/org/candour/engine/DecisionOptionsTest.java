package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.Offer;
import org.junit.jupiter.api.Test;

class DecisionOptionsTest {
  private static Offer.Choice choice(Enforcement level, Map<String, Value> facts) {
    DecisionOption exercise = DecisionFixtures.exercise();
    DecisionOption option =
        new DecisionOption(
            exercise.id(),
            exercise.label(),
            exercise.onlyWhen(),
            exercise.rule().map(rule -> rule.at(level)),
            Set.of(),
            Optional.empty(),
            OutcomeEffect.none());
    return new DecisionOptions(new Facts(facts))
        .choice((Step.Decision) DecisionFixtures.whatNext(), option);
  }

  @Test
  void an_option_whose_rule_only_warns_stays_open_with_a_note() {
    Offer.Choice choice = choice(Enforcement.WARN, Map.of("died", new Value.YesNo(true)));

    assertThat(choice.refused()).isEmpty();
    assertThat(choice.note().orElseThrow())
        .startsWith("“Learning exercise” goes against the policy")
        .endsWith("will be flagged.");
  }

  @Test
  void an_unknown_fact_refuses_but_does_not_warn() {
    assertThat(choice(Enforcement.REFUSE, Map.of()).refused()).hasSize(1);
    assertThat(choice(Enforcement.WARN, Map.of()).note()).isEmpty();
  }
}
