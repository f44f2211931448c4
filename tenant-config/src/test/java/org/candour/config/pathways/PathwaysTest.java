package org.candour.config.pathways;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.Example;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The framework and its examples are in {@code pathways.yaml}. */
@DisplayName("The pathways of a fictional partnership")
class PathwaysTest {
  private static final FrameworkReadResult READING = new FrameworkReader().read(text());

  @Test
  void read_without_an_error() {
    assertEquals(
        List.of(), READING.frameworkErrors().stream().map(FrameworkError::describe).toList());
  }

  @Test
  void read_without_a_warning() {
    assertEquals(List.of(), READING.warnings().stream().map(FrameworkError::describe).toList());
  }

  @TestFactory
  Stream<DynamicTest> go_as_its_partnership_expects() {
    return READING.examples().all().stream()
        .map(e -> DynamicTest.dynamicTest(e.name() + " (" + e.id() + ")", () -> assertPasses(e)));
  }

  private static void assertPasses(Example example) {
    assertEquals(
        List.of(),
        READING
            .examples()
            .runner(READING.framework().orElseThrow(), BankHolidays.of("england-and-wales"))
            .result(example)
            .differences());
  }

  private static byte[] text() {
    try (InputStream in = PathwaysTest.class.getResourceAsStream("/pathways.yaml")) {
      return Objects.requireNonNull(in).readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
