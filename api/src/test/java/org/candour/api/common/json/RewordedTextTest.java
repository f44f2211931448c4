package org.candour.api.common.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.LocalDate;
import org.candour.api.common.view.DueResponse.DeadlineCalculationResponse;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.Limit;
import org.candour.domain.time.OfficeDaysCount;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingDays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The limit of a deadline in which closed days count")
class RewordedTextTest {
  @ParameterizedTest
  @CsvSource({
    "2026-12-18, 15 working days",
    "2026-12-25, 15 working days (counting days on which the office is closed)"
  })
  void is_worded_as_the_release_of_the_client_worded_it(LocalDate description, String expected)
      throws IOException {
    Limit limit = new OfficeDaysCount(new WorkingDays(15, CountingConvention.RECEIPT_IS_DAY_0));
    DeadlineCalculationResponse reckoning =
        DeadlineCalculationResponse.of(
            limit.from(
                new OnDate(LocalDate.of(2026, 1, 14)), BankHolidays.of("england-and-wales")));

    String json =
        JsonSerialisation.writerFor(ApiVersionFallbacks.DECLARED, description)
            .writeValueAsString(reckoning);

    assertThat(JsonSerialisation.MAPPER.readTree(json).path("limit").asText()).isEqualTo(expected);
  }
}
