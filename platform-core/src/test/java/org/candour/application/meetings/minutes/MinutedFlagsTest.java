package org.candour.application.meetings.minutes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A departure from procedure in the minutes")
class MinutedFlagsTest {
  private static final String EARLY =
      "9 January 2027 at 2:48am is too early for “Record the decision”. The earliest date is 19"
          + " January 2027.";

  private static String minuted(String flag) {
    return MinutedFlags.restate(flag, MinutesLayout.CURRENT);
  }

  @Test
  void says_what_happened_and_not_what_the_form_refused() {
    assertThat(minuted(EARLY + " Agreed by the chair."))
        .isEqualTo(
            "This item was taken before 19 January 2027, the earliest date that the procedure"
                + " allows. Agreed by the chair.");
    assertThat(minuted("Too early for “Decide”. The date is not shown."))
        .isEqualTo("This item was taken earlier than the procedure allows. The date is not shown.");
    assertThat(minuted("“Decide” cannot be on 9 January 2027: not on a Saturday."))
        .isEqualTo(minuted("Date not allowed for “Decide”."))
        .isEqualTo("This item was taken on a day that the procedure does not allow.");
  }

  @Test
  void keeps_its_words_in_a_released_layout_or_if_it_is_not_about_the_date() {
    assertThat(MinutedFlags.restate(EARLY, MinutesLayout.NUMBERED)).isEqualTo(EARLY);
    assertThat(minuted("The police did not attend.")).isEqualTo("The police did not attend.");
  }
}
