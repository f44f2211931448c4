package org.candour.application.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.application.AssessmentCounter;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.command.CommandOptions;
import org.candour.application.overview.CaseOverviewService;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Counts assessments. The browser tests count transactions, on the running service. */
@OnDatabase
@DisplayName("To record a step and show the case again")
class AssessmentCountTest {
  @Test
  void it_is_assessed_four_times(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.referred(db);
    CaseOverviewService overview = asked.casework().overview();
    int made =
        AssessmentCounter.during(
            () -> {
              CommandOptions seen = CommandOptions.now().withVersionTag(asked.seen().tag());
              RequestedReturnsFixture.done(asked.does("ann", RequestedReturnsFixture.ASK, seen));
              assertTrue(
                  overview
                      .view(RequestedReturnsFixture.who(db, "ann"), asked.reference())
                      .orElseThrow()
                      .intact());
            });
    assertEquals(4, made);
  }
}
