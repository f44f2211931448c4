package org.candour.application.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditFields;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A number that is typed or pasted")
class TypedNumbersTest {
  private static Field question(String label, FieldKind kind) {
    return new Field("n", label, Optional.empty(), kind, List.of(), false);
  }

  private static AuditAnswer inAudit(String label, String typed) {
    Map<String, Value> stored =
        AuditFields.of(
            List.of(new AuditQuestion("n", label, AuditQuestion.Kind.NUMERIC)),
            Map.of("n", new AuditAnswer(typed, "", "")));
    return AuditFields.answers(new AuditEvent.AuditFormSent("review-1", "police", "self", stored))
        .getOrDefault("n", AuditAnswer.BLANK);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "What percentage are trained?|85%|85",
        "Trained (%)|85\u00a0%|85",
        "What proportion?|85 per cent|85",
        "How many?|1,200|1200",
        "How many?|1\u202f200\u200b|1200",
        "How many?|12.00|12",
        "Change|−3|-3",
        "How much was spent?|£1,200|1200"
      })
  void is_read_in_a_form_an_uploaded_return_and_an_audit(String label, String typed, long number) {
    Field field = question(label, FieldKind.NUMBER);
    assertThat(field.read(typed)).contains(new Value.Whole(number));
    assertThat(WrittenAnswer.of(field, typed, LocalDate.EPOCH).value())
        .contains(new Value.Whole(number));
    assertThat(inAudit(label, typed).number().orElseThrow())
        .isEqualByComparingTo(BigDecimal.valueOf(number));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "How many?|85%",
        "How many?|£85",
        "How many?|1.200",
        "How many?|12 15",
        "How many?|1,20",
        "Percentage|80-85%",
        "Percentage|%",
        "Percentage|85%%",
        "How many?|99999999999999999999"
      })
  void is_refused_if_its_meaning_would_be_a_guess(String label, String typed) {
    assertThat(question(label, FieldKind.NUMBER).read(typed)).isEmpty();
    assertThat(inAudit(label, typed).number()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"£\u00a01,200", "1\u00a0200.00", "\u00a0£1200\u00a0", "1200 GBP"})
  void is_an_amount_whatever_its_spacing(String typed) {
    assertThat(FieldKind.MONEY.read(typed)).contains(new Value.Money(120_000));
  }
}
