package org.candour.engine.people;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkEmailAddressTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "s.o'neill@council.example",
        "s.o’neill@council.example",
        "s.o‘neill@council.example",
        "s.o'neill@council.example;",
        " s.o’neill@council.example ; ",
        "s.o'neill@council.example,",
        "mailto:s.o’neill@council.example",
        "O’Neill, Siobhan <s.o’neill@council.example>;"
      })
  void takes_an_address_as_it_is_pasted(String pasted) {
    assertThat(WorkEmailAddress.extract(pasted)).isEqualTo("s.o'neill@council.example");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "marta@council.example; tom@council.example;",
        "Marta <marta@council.example>; Tom <tom@council.example>;",
        "marta;@council.example",
        "marta@council’s.example",
        ";"
      })
  void still_refuses_what_is_not_one_address(String pasted) {
    assertThat(WorkEmailAddress.extract(pasted))
        .isNotEmpty()
        .matches(text -> !WorkEmailAddress.isValid(text));
  }
}
