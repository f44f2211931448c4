package org.candour.engine;

import static org.candour.engine.Dates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.engine.closure.OutOfOrder;
import org.candour.pathway.Guard;
import org.candour.pathway.Step;
import org.candour.time.Counting;
import org.candour.time.Days;
import org.candour.time.WorkingCalendar;
import org.candour.time.WorkingDays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A closed day that moves a step's deadline past that of a dependent step")
class OutOfOrderTest {
  /**
   * Assessment is due within 5 working days and notification within 7 days, so both fall on Monday
   * 9 March.
   */
  private static Story story(Guard guard) {
    Step assess =
        Pathway.duty("assess", "Assess it", "NS-X-01", Pathway.MANAGER, Guard.none())
            .by(
                Pathway.within(
                    "NS-X-02", new WorkingDays(5, Counting.RECEIPT_IS_DAY_0), Pathway.REFERRAL))
            .step();
    Step tell =
        Pathway.duty("tell", "Tell the regulator", "NS-X-03", Pathway.MANAGER, guard)
            .by(Pathway.within("NS-X-04", new Days(7), Pathway.REFERRAL))
            .step();
    var type = Pathway.with(Pathway.rapidReview(10), List.of(assess, tell));
    return Story.referred(
        Story.blank(Northshire.version(1, day("Thu 1 Jan 2026"), type), "Mon 2 Mar 2026 9:00"),
        false);
  }

  private static List<String> closing(String day, Story story) {
    Map<LocalDate, String> closures = new HashMap<>(Dates.CALENDAR.closures());
    closures.put(day(day), "office closed: Staff training");
    WorkingCalendar then = new WorkingCalendar("then", 4, closures, Dates.CALENDAR.knownUntil());
    return Engine.moved(story.caseFile(), then, story.now().instant()).outOfOrder().stream()
        .map(OutOfOrder::says)
        .toList();
  }

  @Test
  void is_said_in_words() {
    assertEquals(
        List.of(
            "“Assess it” would be due by 10 March 2026. “Tell the regulator” has to wait for it,"
                + " and is due by 9 March 2026 already."),
        closing("Wed 4 Mar 2026", story(Pathway.after("assess"))));
  }

  @Test
  void is_not_said_where_it_moves_nothing_or_nothing_waits() {
    assertEquals(List.of(), closing("Wed 11 Mar 2026", story(Pathway.after("assess"))));
    assertEquals(List.of(), closing("Wed 4 Mar 2026", story(Guard.none())));
  }
}
