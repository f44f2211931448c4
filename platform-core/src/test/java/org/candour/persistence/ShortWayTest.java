package org.candour.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.casework.cases.CaseService;
import org.candour.casework.command.Terms;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Counts assessments. The browser tests count transactions, on the running service. */
@OnDatabase
@DisplayName("To record a step and show the case again")
class ShortWayTest {
  @Test
  void it_is_assessed_four_times(TestStore db) {
    AskedCase asked = AskedCase.referred(db);
    CaseService cases = asked.casework().cases();
    int made =
        Assessments.during(
            () -> {
              Terms seen = Terms.now().having(asked.seen().tag());
              AskedCase.done(asked.does("ann", AskedCase.ASK, seen));
              assertTrue(
                  cases
                      .verified(AskedCase.who(db, "ann"), asked.reference())
                      .orElseThrow()
                      .holds());
            });
    assertEquals(4, made);
  }
}
