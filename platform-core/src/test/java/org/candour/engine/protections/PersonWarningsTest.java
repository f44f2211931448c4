package org.candour.engine.protections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PersonWarningsTest {
  private static final Map<String, Map<String, Value>> DETAILS =
      Map.of(
          "mark", Map.of("do-not-contact", new Value.YesNo(true)),
          "unmark", Map.of("do-not-contact", new Value.YesNo(false)),
          "warning", Map.of("safety-warning", new Value.Text("Do not visit alone.")),
          "yes", Map.of("hide-address", new Value.YesNo(true)),
          "no", Map.of("hide-address", new Value.YesNo(false)),
          "erased", Map.of("hide-address", new Value.Erased()),
          "cleared", Map.of("hide-address", new Value.NotKnown()));

  /** Spaces separate the entries, and a plus joins the details of one. */
  @ParameterizedTest
  @CsvSource({
    "mark, true",
    "warning, true",
    "yes, true",
    "no, false",
    "mark+no, false",
    "warning no, false",
    "mark+erased, true",
    "mark+no warning, true",
    "no mark, true",
    "mark+no cleared, true",
    "mark unmark, false",
    "mark+yes unmark, true",
    "mark+yes no, false"
  })
  void the_answer_decides_and_a_mark_or_warning_hides_without_one(String entries, boolean hidden) {
    PersonWarnings warnings = PersonWarnings.NONE;
    for (String entry : entries.split(" ", -1)) {
      Map<String, Value> details = new HashMap<>();
      for (String detail : entry.split("\\+", -1)) {
        details.putAll(DETAILS.getOrDefault(detail, Map.of()));
      }
      warnings = warnings.after(details);
    }
    assertThat(warnings.hidesAddress()).isEqualTo(hidden);
  }
}
