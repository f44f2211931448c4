package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.config.error.FrameworkError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodReportLanguageTest {

  private static final String TEMPLATE =
      PolicyFixtures.resource("/templates/children-and-adults/framework.yaml");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "counts: adult-review | counts: [adult-review, rapid-review] | the difference could reveal one person",
        "document: period-report | document: minutes | document in a task",
        "shows: audits | counts answers to: title | question with a list of answers",
        "part: work | part: elsewhere | part of this report called",
        "shows: audits | registers: rapid-review | type of partnership business"
      })
  void refuses(String original, String changed, String message) {
    String text = TEMPLATE.replace(original, changed);

    assertThat(PolicyFixtures.read(text).frameworkErrors())
        .anyMatch(error -> error.message().contains(message));
  }

  @Test
  void warns_only_of_the_section_that_shows_attendance() {
    var reading =
        PolicyFixtures.read(TEMPLATE.replace("shows: audits", "shows: [audits, attendance]"));

    assertThat(reading.frameworkErrors()).isEmpty();
    assertThat(reading.warnings())
        .singleElement()
        .satisfies(
            warning -> {
              assertThat(warning.kind()).isEqualTo(FrameworkError.Kind.SHOWS_NOTHING);
              assertThat(warning.message()).contains("“attendance” shows nothing");
              assertThat(warning.location().path()).endsWith(".shows");
            });
  }
}
