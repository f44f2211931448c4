package org.candour.web.policy.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.config.BundledFrameworks;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.Test;

class DiagramFactoryTest {
  @Test
  void a_decision_beside_the_main_one_ends_the_review_only_where_an_outcome_says_so() {
    Framework framework = BundledFrameworks.framework(new PartnershipId("mk-together"));
    ReviewType review = framework.pathway("adult-rapid-review").orElseThrow();
    DiagramFactory diagrams =
        new DiagramFactory(framework, review, framework, path -> false, path -> "", position -> "");

    assertThat(diagrams.decision("threshold-dispute").orElseThrow().toString())
        .contains("The review goes on")
        .containsOnlyOnce("This review ends")
        .contains("This review ends, unless “");
  }
}
