package org.candour.domain.pathway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskNamesTest {
  @ParameterizedTest
  @CsvSource({
    "Agency summaries returned, Return agency summaries",
    "Report sent to the Rapid Review Group, Send report to the Rapid Review Group",
    "National Panel notified, Notify National Panel",
    "Date of the Rapid Review meeting set, Set date of the Rapid Review meeting",
    "IMRs returned, Return IMRs",
    "Whether there is to be a review, Decide whether there is to be a review"
  })
  void a_finished_event_becomes_an_instruction(String name, String task) {
    assertThat(TaskNames.of(name)).isEqualTo(task);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "Scoping", "Report written and sent", "Send the agreed plan", "Send a report"})
  void any_other_name_is_kept(String name) {
    assertThat(TaskNames.of(name)).isEqualTo(name);
  }
}
