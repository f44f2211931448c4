package org.candour.domain.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An NHS number")
class NhsNumberTest {
  private static List<String> warnings(String typed) {
    return NhsNumber.warnings(new Facts(Map.of("nhs-number", new Value.Text(typed))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"9434765919", "943 476 5919", " 943-476-5919 ", "999 000 0050", " "})
  void gets_no_warning_if_its_check_digit_is_right_or_it_is_blank(String typed) {
    assertThat(warnings(typed)).isEmpty();
  }

  /** No check digit can follow 123456789. */
  @ParameterizedTest
  @CsvSource({
    "943 476 5918, check digit",
    "934 476 5919, check digit",
    "1234567890, check digit",
    "943476591, 10 digits",
    "ask the GP, 10 digits"
  })
  void gets_a_warning_that_says_what_is_wrong(String typed, String why) {
    assertThat(warnings(typed)).singleElement().asString().contains(typed, why);
  }

  @Test
  void is_checked_for_each_subject() {
    Facts facts =
        new Facts(
            Map.of("nhs-number", new Value.Text("9434765919")),
            Map.of("relative-1", Map.of("nhs-number", new Value.Text("9434765918"))),
            Meanings.UNDECLARED);

    assertThat(NhsNumber.warnings(facts)).singleElement().asString().contains("9434765918");
  }
}
