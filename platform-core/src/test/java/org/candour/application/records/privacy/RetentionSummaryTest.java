package org.candour.application.records.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.pathway.RetentionRules.RetentionPeriod;
import org.candour.engine.RuleFixtures;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The privacy notice's summary of retention")
class RetentionSummaryTest {
  private static RetentionPeriod period(int months, String... types) {
    return new RetentionPeriod(
        months, List.of(types), RuleFixtures.rule("NS-R-01", "Keep records."));
  }

  @Test
  void gives_each_period_in_the_policy_and_none_where_it_is_silent() {
    RetentionRules rules =
        new RetentionRules(
            List.of(period(300, "joint"), period(120)),
            Optional.of(period(6)),
            Optional.empty(),
            Optional.of(period(12)));

    assertThat(RetentionSummary.of(rules, Map.of("joint", "Joint review", "rapid", "Rapid review")))
        .map(row -> row.records() + ": " + row.period().orElse("none"))
        .containsExactly(
            "Joint review: 25 years after the case ends",
            "Cases with any other review: 10 years after the case ends",
            "Referrals that lead to no review: 6 months after the case ends",
            "Meeting papers: none",
            "Users’ details: 1 year after their last role ends");
  }
}
