package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodReportLanguageTest {

  private static final String TEMPLATE = template();

  private static String template() {
    try (InputStream in =
        BundledFrameworks.class.getResourceAsStream(
            "/templates/children-and-adults/framework.yaml")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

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

    assertThat(new FrameworkReader().read(text.getBytes(StandardCharsets.UTF_8)).frameworkErrors())
        .anyMatch(error -> error.message().contains(message));
  }
}
