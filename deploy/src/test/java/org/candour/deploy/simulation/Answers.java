package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Prefill;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.time.OnDate;
import org.candour.engine.validation.FactsAnswered;

/** Invents facts and answers from what the framework says of each field. */
record Answers(Dice dice, LocalDate today) {
  static final String TEXT = "Invented for the simulation.";
  static final long PENCE = 100_000;

  /** Each word of a name is looked for in shared text, so a sentence cannot stand in for one. */
  private static final String NAME = "Thessaly Orrinshaw";

  private static final List<Integer> AGES = List.of(0, 4, 15, 17, 19, 23, 45, 80);
  private static final int DRAWS = 400;
  private static final int YEARS_PUBLIC = 10;

  /** Draws facts that the review type accepts, and that meet as many of its tests as possible. */
  Map<String, Value> facts(Framework framework, ReviewType type) {
    return facts(framework, type, List.of());
  }

  /** The same, but none that would rule out one of these conditions. */
  Map<String, Value> facts(Framework framework, ReviewType type, List<Criterion> wanted) {
    Set<String> births =
        framework.reviews().values().stream()
            .flatMap(
                other ->
                    Stream.concat(
                        other.onlyWhen().stream(),
                        other.tests().stream().map(WeightedCriterion::criterion)))
            .flatMap(Criterion::ages)
            .map(age -> age.born())
            .collect(Collectors.toSet());
    List<Field> fields =
        type.referral().facts().stream().sorted().map(framework.facts()::get).toList();
    return Stream.generate(() -> draw(fields, births))
        .limit(DRAWS)
        .filter(
            facts ->
                wanted.stream()
                    .noneMatch(when -> when.evaluate(new Facts(facts)).answer() == Answer.NO))
        .filter(
            facts ->
                type.onlyWhen()
                    .map(
                        when ->
                            holds(
                                when,
                                new Facts(facts).with(FactsAnswered.byReferral(type, framework))))
                    .orElse(true))
        .max(
            Comparator.comparingLong(
                facts ->
                    type.tests().stream()
                        .filter(test -> holds(test.criterion(), new Facts(facts)))
                        .count()))
        .orElseThrow(
            () -> new AssertionError("The referral form cannot make a case for " + type.id()));
  }

  static boolean holds(Criterion criterion, Facts facts) {
    return criterion.evaluate(facts).answer() == Answer.YES;
  }

  private Map<String, Value> draw(List<Field> fields, Set<String> births) {
    Map<String, Value> facts = new HashMap<>();
    LocalDate incident = today.minusDays(dice.between(1, 9));
    for (Field field : fields) {
      LocalDate day =
          births.contains(field.id())
              ? incident.minusYears(dice.pick(AGES)).minusMonths(2)
              : incident;
      facts.put(
          field.id(),
          field.kind() == FieldKind.TEXT
              ? new Value.Text(dice.words().map(UniqueWords::next).orElse("Quillon Zedwick"))
              : new Answers(dice, day).to(field, Set.of()));
    }
    return facts;
  }

  /** Answers each question that must be answered with this option. */
  Map<String, Value> to(List<PathwayQuestion> questions, String option, Facts facts) {
    Map<String, Value> answers = new HashMap<>();
    for (PathwayQuestion question : questions) {
      String id = question.field().id();
      if ((question.rule().isPresent()
              || (dice.isThorough() && question.field().kind().is(Meaning.Shape.TEXT)))
          && !question.isDocument()
          && question.applies(option, facts.with(answers))
          && !question.isExcusedBy(answers)) {
        answers.put(
            id,
            facts
                .recordedValue(id)
                .filter(known -> question.mustBe().isEmpty())
                .map(Value::open)
                .orElseGet(() -> to(question, facts)));
      }
    }
    return answers;
  }

  private Value to(PathwayQuestion question, Facts facts) {
    if (question.prefill().equals(Optional.of(Prefill.EARLIEST_REMOVAL))) {
      return new Value.Moment(new OnDate(today.plusYears(YEARS_PUBLIC)));
    }
    return question
        .entries(facts)
        .<Value>map(number -> new Value.Rows(Collections.nCopies(number, row(question.field()))))
        .orElseGet(() -> to(question.field(), question.mustBe()));
  }

  Value to(Field field, Set<String> mustBe) {
    return switch (field.kind()) {
      case YES_NO -> new Value.YesNo(mustBe.isEmpty() ? dice.oneIn(2) : mustBe.contains("yes"));
      case CHOICE ->
          new Value.Choice(
              dice.pick(
                  field.options().stream()
                      .map(Option::id)
                      .filter(id -> mustBe.isEmpty() || mustBe.contains(id))
                      .toList()));
      case WEB_ADDRESS -> new Value.Text("https://www.example.org/invented");
      case DAY, MOMENT -> new Value.Moment(new OnDate(today));
      case NUMBER -> new Value.Whole(dice.between(1, 3));
      case MONEY -> new Value.Money(PENCE);
      case PERSON -> new Value.Text("Ysolde Varnham");
      case CASES, DOCUMENT -> new Value.NotKnown();
      case TEXT ->
          new Value.Text(
              dice.words()
                  .map(UniqueWords::next)
                  .orElse(field.meaning().namesAnyone() ? NAME : TEXT));
      case NARRATIVE ->
          new Value.Text(
              dice.words()
                  .map(words -> words.next() + " was invented for the simulation.")
                  .orElse(TEXT));
      case GROUP, CHRONOLOGY -> new Value.Rows(List.of(row(field)));
    };
  }

  private Map<String, Value> row(Field group) {
    Map<String, Value> row = new HashMap<>();
    group.parts().forEach(part -> row.put(part.field().id(), to(part.field(), Set.of())));
    return row;
  }
}
