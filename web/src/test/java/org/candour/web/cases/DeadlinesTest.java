package org.candour.web.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.candour.web.common.ReasonView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The deadlines of a case")
class DeadlinesTest {
  private static DeadlineView due(String name, String owes, String day, String urgency) {
    return new DeadlineView(
        name,
        owes,
        "",
        day,
        new DueLabel("Due", urgency),
        "Five working days.",
        List.of(),
        new ReasonView("Each agency answers.", "", "NS-G-06", "Handbook, Checks", ""));
  }

  @Test
  void group_identical_deadlines_of_several_owners() {
    DeadlineView police = due("Check", "Police", "14 January 2026", "");
    DeadlineView health = due("Check", "Health", "14 January 2026", "");
    DeadlineView chair = due("Decision", "Chair", "14 January 2026", "");
    DeadlineView schools = due("Check", "Schools", "14 January 2026", "");
    assertEquals(
        List.of(due("Check", "Police, Health and Schools", "14 January 2026", ""), chair),
        DeadlineView.merge(List.of(police, health, chair, schools)));
  }

  @Test
  void keep_apart_deadlines_with_a_different_date_or_status() {
    List<DeadlineView> all =
        List.of(
            due("Check", "Police", "14 January 2026", ""),
            due("Check", "Health", "15 January 2026", ""),
            due("Check", "Schools", "14 January 2026", "late"));
    assertEquals(all, DeadlineView.merge(all));
  }
}
