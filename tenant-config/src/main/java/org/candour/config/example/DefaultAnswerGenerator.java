package org.candour.config.example;

import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Prefill;
import org.candour.domain.time.OnDate;

/** Supplies a default answer for each required question that an example omits. */
record DefaultAnswerGenerator(Facts facts, LocalDate today) {
  static final Value NAME = new Value.Text("Invented Person");

  private static final int YEARS_PUBLIC = 10;

  Map<String, Value> of(
      List<PathwayQuestion> questions, String option, ExampleCommand.Answers answers) {
    Map<String, Value> all = new HashMap<>(answers.given());
    for (PathwayQuestion question : questions) {
      String id = question.field().id();
      if (question.rule().isPresent()
          && !question.isDocument()
          && question.applies(option, facts)
          && !all.containsKey(id)
          && !answers.without().contains(id)
          && !question.isExcusedBy(all)
          && question.unlessAnswered().filter(answers.without()::contains).isEmpty()) {
        all.put(id, facts.recordedValue(id).orElseGet(() -> answer(question)));
      }
    }
    return all;
  }

  private Value answer(PathwayQuestion question) {
    if (question.prefill().equals(Optional.of(Prefill.EARLIEST_REMOVAL))) {
      return new Value.Moment(new OnDate(today.plusYears(YEARS_PUBLIC)));
    }
    return question
        .entries(facts)
        .<Value>map(number -> new Value.Rows(Collections.nCopies(number, entry(question.field()))))
        .orElseGet(() -> answer(question.field(), question.mustBe()));
  }

  private Value answer(Field field, Set<String> mustBe) {
    return switch (field.kind()) {
      case YES_NO -> new Value.YesNo(mustBe.contains("yes"));
      case WEB_ADDRESS -> new Value.Text("https://www.example.org/invented");
      case CHOICE ->
          new Value.Choice(
              mustBe.stream()
                  .findFirst()
                  .orElseGet(() -> field.options().stream().findFirst().orElseThrow().id()));
      case DAY, MOMENT -> new Value.Moment(new OnDate(today));
      case NUMBER -> new Value.Whole(1);
      case MONEY -> new Value.Money(100);
      case PERSON -> NAME;
      case CASES -> new Value.Text("XX-2026-0001");
      case DOCUMENT -> new Value.NotKnown();
      case TEXT, NARRATIVE -> new Value.Text("Invented.");
      case GROUP, CHRONOLOGY -> new Value.Rows(List.of(entry(field)));
    };
  }

  private Map<String, Value> entry(Field group) {
    Map<String, Value> entry = new HashMap<>();
    group.parts().forEach(part -> entry.put(part.field().id(), answer(part.field(), Set.of())));
    return entry;
  }
}
