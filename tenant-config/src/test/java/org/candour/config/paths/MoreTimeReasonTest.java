package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.paths.CaseDriver.REVIEW;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.ActionPlanEvent.ActionTimeRequested;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The reason for giving an action more time")
class MoreTimeReasonTest {
  private static final LocalDate DUE = LocalDate.of(2026, 9, 1);
  private static final Value OWNERS = new Value.Text("Staff absence");

  private final CaseDriver driver = ListsCase.decided("review");

  @BeforeEach
  void agree() {
    driver.does(
        new ActionAgreed(
            "action-1",
            REVIEW,
            Optional.empty(),
            Optional.empty(),
            "force",
            Optional.empty(),
            DUE,
            Map.of(
                ActionAgreed.TEXT,
                new Value.Text("Run a course."),
                ActionAgreed.MEASURE,
                new Value.Text("40 trained."))));
  }

  private void ask() {
    driver.storedWithGaps(
        new ActionTimeRequested("action-1", DUE.plusDays(7), Map.of(ActionChanged.REASON, OWNERS)));
  }

  private static ActionChanged change(String agency, int days, Map<String, Value> answers) {
    return new ActionChanged("action-1", agency, Optional.empty(), DUE.plusDays(days), answers);
  }

  private Optional<Value> reason() {
    return driver.assessment().plan().actions().get(0).movedBecause();
  }

  @Test
  void is_the_owners_if_the_business_unit_gives_none() {
    ask();
    driver.does(change("force", 7, Map.of()));

    assertThat(reason()).contains(OWNERS);
  }

  @Test
  void is_the_business_units_if_it_gives_one() {
    Value own = new Value.Text("The course is in October.");
    ask();
    driver.does(change("force", 30, Map.of(ActionChanged.REASON, own)));

    assertThat(reason()).contains(own);
  }

  @Test
  void is_needed_for_any_change_that_the_owner_did_not_ask_for() {
    assertThat(driver.refused(change("force", 7, Map.of()))).contains("Enter a reason");
    ask();
    assertThat(driver.refused(change("force", -1, Map.of()))).contains("Enter a reason");
    assertThat(driver.refused(change("council", 7, Map.of()))).contains("Enter a reason");
  }
}
