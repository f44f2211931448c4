package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.Map;
import org.candour.api.common.json.JsonSerialisation;
import org.candour.config.calendar.BankHolidays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A date in a script is counted from the first start")
class DemoScriptDatesTest {
  private static final LocalDate WEDNESDAY = LocalDate.parse("2026-07-15");

  @Test
  void in_weekdays() {
    assertEquals("2026-07-10", read("T-3", WEDNESDAY));
    assertEquals("2026-07-20", read("T+3", WEDNESDAY));
  }

  @Test
  void so_that_no_meeting_falls_on_a_bank_holiday() {
    assertEquals("2026-12-30", read("T+2", LocalDate.parse("2026-12-24")));
    assertEquals("2026-12-24", read("T-1", LocalDate.parse("2026-12-29")));
  }

  @Test
  void at_a_time_in_London() {
    assertEquals("2026-07-14T09:30:00Z", read("T-1 10:30", WEDNESDAY));
  }

  @Test
  void back_from_a_weekend_to_its_friday() {
    assertEquals("2026-07-17", read("T-1", LocalDate.parse("2026-07-19")));
  }

  @Test
  void and_the_day_before_one_may_be_a_sunday() {
    assertEquals("2026-07-12T09:40:00Z", read("day before T-2 10:40", WEDNESDAY));
  }

  @Test
  void and_a_school_day_moves_only_if_it_is_in_the_holidays() {
    assertEquals("2026-07-10", read("school day near T-3", WEDNESDAY));
    assertEquals("2026-07-17", read("school day near T+10", WEDNESDAY));
    assertEquals("2026-09-08", read("school day near T+30", WEDNESDAY));
  }

  /** These are the days of Kayla's last lesson in her school's chronology, and of her death. */
  @Test
  void and_a_recent_school_day_stays_in_term_and_in_the_past_on_every_day_of_a_year() {
    assertThat(WEDNESDAY.datesUntil(WEDNESDAY.plusYears(1)))
        .isNotEmpty()
        .allSatisfy(
            today ->
                assertThat(LocalDate.parse(read("school day near T-35", today)))
                    .isBefore(LocalDate.parse(read("day before T-10", today)))
                    .matches(day -> !DemoCredibility.isInSchoolHolidays(day)));
  }

  @Test
  void and_every_other_text_stays_as_it_is() {
    assertEquals("T-cells", read("T-cells", WEDNESDAY));
    assertEquals("$other", read("$other", WEDNESDAY));
    assertEquals("CASE-1", read("$case", WEDNESDAY));
  }

  private static String read(String text, LocalDate today) {
    JsonNode line =
        JsonSerialisation.MAPPER
            .createObjectNode()
            .set("a", JsonSerialisation.MAPPER.createArrayNode().add(text));
    return new DemoScriptDates(today, BankHolidays.of(BankHolidays.ENGLAND_AND_WALES))
        .resolve(line, Map.of("$case", "CASE-1"))
        .at("/a/0")
        .asText();
  }
}
