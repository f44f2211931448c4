package org.candour.application.common.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A date in a cell")
class CellDateParserTest {
  private static final CellDateParser PARSER =
      new CellDateParser(LocalDate.of(2026, 12, 24), false);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          14/1/26                   | 14 January 2026
          14 Jan 2026               | 14 January 2026
          14.01.2026                | 14 January 2026
          Wed 14th Jan 2026         | 14 January 2026
          14-Sept-2025              | 14 September 2025
          January 14, 2026          | 14 January 2026
          2026-01-14                | 14 January 2026
          2026/01/14                | 14 January 2026
          20260114                  | 14 January 2026
          3/4/98                    | 3 April 1998
          22-may-16                 | 22 May 2016
          22.05/16                  | 22 May 2016
          03/2025                   | March 2025
          Mar 2025                  | March 2025
          2019                      | 2019
          not known                 | Not known
          early 2019                | 2019 early 2019
          Summer 2019               | 2019 Summer 2019
          ?22.05.16                 | 22 May 2016 ?22.05.16
          March 2025?               | March 2025 March 2025?
          c.2019                    | 2019 c.2019
          1/1/26 - 3/1/26           | 1 January 2026 to 3 January 2026
          01.02.24-03.02.24         | 1 February 2024 to 3 February 2024
          12–14 March 2025          | 12 March 2025 to 14 March 2025
          28 Feb to 2 March 2025    | 28 February 2025 to 2 March 2025
          Jan - Mar 2025            | January 2025 to March 2025
          2019-2021                 | 2019 to 2021
          03/05/2024 14:35:10       | 3 May 2024 14:35
          03/05/2024 2:35:10 PM     | 3 May 2024 14:35
          03-MAY-24 14.35.10.000    | 3 May 2024 14:35
          2024-05-03 00:00:00.000   | 3 May 2024
          2024-05-03T23:35:10Z      | 4 May 2024 00:35
          2024-05-03T14:35:10+01:00 | 3 May 2024 14:35
          3/5/24 after school       | 3 May 2024 after school
          46036                     | 14 January 2026
          Mar-25                    | March 2025
          """)
  void is_read_as_people_type_it_and_systems_export_it(String typed, String meaning)
      throws Exception {
    CellDate date = PARSER.parse(typed);
    assertThat(
            String.join(
                    " ",
                    date.value().displayText(),
                    date.time().map(Object::toString).orElse("") + date.qualifier())
                .strip())
        .isEqualTo(meaning);
  }

  @ParameterizedTest
  @CsvSource({
    "31/11/2026, not a real date. November 2026 has 30 days.",
    "29 Feb 2026, February 2026 has 28 days.",
    "13/13/2026, not a real date. Enter a date such as",
    "05/13/2026, Put the day before the month",
    "1/2/27, 2027 or 1927",
    "1/1/0001, not a real date",
    "12-14 March, cannot be read",
    "March 25, cannot be read",
    "3/1/26 - 1/1/26, cannot be read",
    "ongoing, cannot be read"
  })
  void is_queried_if_it_is_invalid_or_ambiguous(String typed, String message) {
    assertThatThrownBy(() -> PARSER.parse(typed)).hasMessageContaining(message);
  }
}
