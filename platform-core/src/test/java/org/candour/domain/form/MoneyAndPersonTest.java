package org.candour.domain.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MoneyAndPersonTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "£1,200.50|120050|£1,200.50",
        "1200.5|120050|£1,200.50",
        "8000|800000|£8,000",
        "0.05|5|£0.05"
      })
  void reads_pounds_as_pence(String typed, long pence, String shown) {
    assertThat(FieldKind.MONEY.read(typed)).contains(new Value.Money(pence));
    assertThat(new Value.Money(pence).displayText()).isEqualTo(shown);
  }

  @ParameterizedTest
  @ValueSource(strings = {"12.345", "1.200,50", "-5", "£-5", "1,20", "$5", "1e3", "9999999999", ""})
  void refuses_an_amount_that_it_would_have_to_guess(String typed) {
    assertThat(FieldKind.MONEY.read(typed)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Jo O'Neill jo@x.example",
        "Jo O'Neill, jo@x.example",
        "Jo O'Neill <jo@x.example>"
      })
  void reads_a_name_with_an_address(String typed) {
    assertThat(FieldKind.PERSON.read(typed).flatMap(NamedPerson::of))
        .contains(new NamedPerson("Jo O'Neill", Optional.of("jo@x.example")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"jo@x.example", "Jo jo@", "Jo a@x.example b@x.example", "123"})
  void refuses_a_person_without_a_name_or_with_a_broken_address(String typed) {
    assertThat(FieldKind.PERSON.read(typed)).isEmpty();
  }

  @Test
  void totals_the_amounts_of_a_group() {
    Field amount =
        new Field("amount", "Amount", Optional.empty(), FieldKind.MONEY, List.of(), false);
    Field group =
        new Field(
            "shares",
            "Shares",
            Optional.empty(),
            FieldKind.GROUP,
            List.of(),
            false,
            Optional.empty(),
            false,
            List.of(new GroupSubfield(amount, true)),
            false);
    Value rows =
        new Value.Rows(
            List.of(Map.of("amount", new Value.Money(150)), Map.of("amount", new Value.Money(50))));
    assertThat(group.displayText(rows)).endsWith("Total: £2.");
  }
}
