package org.candour.web.common.form;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.MultivaluedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.form.PathwayQuestion;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

class DepartureAnswersTest {
  private static List<FieldError> errors(
      String partnership, String step, String question, String answer, String why) {
    List<PathwayQuestion> questions =
        CasePageFixture.withStep(partnership, step)
            .type
            .step(step)
            .orElseThrow()
            .questions()
            .stream()
            .filter(asked -> asked.field().id().equals(question))
            .toList();
    FormData formData =
        new FormData(
            new MultivaluedHashMap<>(Map.of(FormAnswers.ANSWER + question, answer, "why", why)));
    return FormAnswers.allowingDepartures(questions, formData).errors();
  }

  @Test
  void a_rule_that_warns_accepts_no_with_a_reason() {
    assertThat(errors("dudley", "pack-shared", "notification", "no", ""))
        .singleElement()
        .matches(FieldError::overridable);
    assertThat(errors("dudley", "pack-shared", "notification", "no", "Not received.")).isEmpty();
  }

  @Test
  void a_reason_does_not_replace_an_answer() {
    assertThat(errors("dudley", "pack-shared", "notification", "", "Not received.")).hasSize(1);
  }

  @Test
  void a_rule_that_refuses_ignores_the_reason() {
    assertThat(errors("kent", "published", "reviewer-named", "no", "No time."))
        .singleElement()
        .matches(error -> !error.overridable());
  }
}
