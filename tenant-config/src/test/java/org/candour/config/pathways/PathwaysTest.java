package org.candour.config.pathways;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.config.FrameworkReadResult;
import org.candour.config.PolicyFixtures;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.example.ExampleResult;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code pathways.yaml} has escalation, silence and endings. {@code after-the-review.yaml} shows
 * that action plans, learning, publication, families, cost and audits need only steps, duties and
 * questions.
 */
@DisplayName("The pathways of a fictional partnership")
class PathwaysTest {
  @Test
  void read_without_a_warning() {
    assertThat(read("/pathways.yaml").warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/pathways.yaml", "/after-the-review.yaml"})
  void go_as_its_examples_expect(String file) {
    FrameworkReadResult reading = read(file);
    assertThat(reading.examples().run(reading.orThrow(), BankHolidays.of("england-and-wales")))
        .isNotEmpty()
        .filteredOn(result -> !result.passed())
        .map(ExampleResult::summary)
        .isEmpty();
  }

  private static FrameworkReadResult read(String file) {
    return PolicyFixtures.read(PolicyFixtures.resource(file));
  }
}
