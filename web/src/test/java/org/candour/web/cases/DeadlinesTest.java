package org.candour.web.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.candour.web.common.Badge;
import org.candour.web.common.ReasonView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The deadlines of a case")
class DeadlinesTest {
  private static DeadlineView due(String name, String owes, String day, Badge.Look look) {
    return new DeadlineView(
        name,
        owes,
        "",
        day,
        new Badge(look, look.code()),
        "Five working days.",
        List.of(),
        new ReasonView("Each agency answers.", "", "NS-G-06", "Handbook, Checks", ""));
  }

  @Test
  void group_identical_deadlines_of_several_owners() {
    DeadlineView police = due("Check", "Police", "14 January 2026", Badge.Look.TRACK);
    DeadlineView health = due("Check", "Health", "14 January 2026", Badge.Look.TRACK);
    DeadlineView chair = due("Decision", "Chair", "14 January 2026", Badge.Look.TRACK);
    DeadlineView schools = due("Check", "Schools", "14 January 2026", Badge.Look.TRACK);
    assertEquals(
        List.of(
            due("Check", "Police, Health and Schools", "14 January 2026", Badge.Look.TRACK), chair),
        DeadlineView.merge(List.of(police, health, chair, schools)));
  }

  @Test
  void keep_apart_deadlines_with_a_different_date_or_status() {
    List<DeadlineView> all =
        List.of(
            due("Check", "Police", "14 January 2026", Badge.Look.TRACK),
            due("Check", "Health", "15 January 2026", Badge.Look.TRACK),
            due("Check", "Schools", "14 January 2026", Badge.Look.OVER));
    assertEquals(all, DeadlineView.merge(all));
  }
}
