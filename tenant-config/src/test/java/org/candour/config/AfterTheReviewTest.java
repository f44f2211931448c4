package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Action plans, learning, publication, families, cost and audits need no keywords of their own. The
 * fictional framework in {@code after-the-review.yaml} expresses them with steps, duties and
 * questions.
 */
@DisplayName("Post-review work can be expressed as policy")
class AfterTheReviewTest {
  private static FrameworkReadResult read() {
    try (InputStream in = AfterTheReviewTest.class.getResourceAsStream("/after-the-review.yaml")) {
      return new FrameworkReader().read(Objects.requireNonNull(in).readAllBytes());
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  @Test
  void and_has_no_validation_errors() {
    assertEquals(
        List.of(), read().frameworkErrors().stream().map(FrameworkError::describe).toList());
  }

  static Stream<ExampleResult> examples() {
    FrameworkReadResult read = read();
    return read.framework().stream()
        .flatMap(
            framework ->
                read.examples().run(framework, BankHolidays.of("england-and-wales")).stream());
  }

  @ParameterizedTest
  @MethodSource("examples")
  void and_its_examples_pass(ExampleResult result) {
    assertTrue(result.passed(), result::summary);
  }
}
