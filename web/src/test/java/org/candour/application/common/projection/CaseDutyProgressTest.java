package org.candour.application.common.projection;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.application.common.store.ReviewProgressRow;
import org.candour.domain.framework.Framework;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

/** Is in this module because it needs a case under a bundled framework. */
class CaseDutyProgressTest {
  @Test
  void a_notice_of_a_death_is_not_listed_as_completed_before_it_is_given() {
    Framework dudley = CasePageFixture.withStep("dudley", "local-returns").framework;
    CasePageFixture fixture =
        CasePageFixture.of(dudley, dudley.pathway("death-in-care").orElseThrow()).orElseThrow();

    assertThat(
            new DerivedCase(fixture.caseFile(), fixture.view().assessment()).progress().reviews())
        .extracting(ReviewProgressRow::stageLabel)
        .containsExactly("Task outstanding");
  }
}
