package org.candour.application.assurance.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.engine.learning.Course;
import org.junit.jupiter.api.Test;

class ParticipantListParserTest {
  @Test
  void reads_spreadsheet_rows_and_the_recipients_of_an_email() {
    ParticipantListParser list =
        new ParticipantListParser(
            "Name\tE-mail\r\nAnn O'Neil\tAnn@Example.org\tboss@example.org\r\n\r\n\"Bo Li\" <bo@example.org>; Cy Ray <cy@example.org>\nann@example.org",
            List.of(new Course.Participant(4, "", "cy@example.org", "")));
    assertThat(list.errors()).isEmpty();
    assertThat(list.added())
        .containsExactly(
            new Course.Participant(0, "Ann O'Neil", "ann@example.org", "boss@example.org"),
            new Course.Participant(0, "Bo Li", "bo@example.org", ""));
  }

  @Test
  void names_each_line_that_it_cannot_read() {
    ParticipantListParser list =
        new ParticipantListParser(
            "Ann\nbo@\na@example.org b@example.org c@example.org\nd@example.org, e@example.org\nd@example.org, f@example.org",
            List.of());
    assertThat(list.errors())
        .extracting(reason -> reason.message().substring(0, 6))
        .containsExactly("Line 1", "Line 2", "Line 3", "Line 5");
    assertThat(new ParticipantListParser(" ", List.of()).errors()).hasSize(1);
  }
}
