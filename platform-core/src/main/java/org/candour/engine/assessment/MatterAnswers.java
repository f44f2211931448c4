package org.candour.engine.assessment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Reads the answers given in a matter, with corrections applied. Steps that were reopened still
 * count, so earlier scores are kept.
 */
public record MatterAnswers(List<KnownEntry> entries) {
  public MatterAnswers(List<JournalEntry> journal, Instant knownAt) {
    this(
        Journal.of(journal)
            .asOf(knownAt)
            .active()
            .filter(known -> isForm(known.event()))
            .sorted(Comparator.comparing(known -> known.happened().day()))
            .toList());
  }

  private static boolean isForm(JournalEvent event) {
    return event instanceof ReviewEvent.ReviewOpened
        || event instanceof ProgressEvent.StepDone
        || ReviewJournalIndex.outcomeOf(event).isPresent();
  }

  /** One scoring of a matter, with the answers that it was worked out from. */
  public record Score(int value, EventTime when, Map<String, Value> answers) {}

  /** Returns the latest answer to a question. */
  public Optional<Value> latest(String question) {
    return entries.stream()
        .flatMap(known -> Stream.ofNullable(known.event().answers().get(question)))
        .map(Value::open)
        .reduce((earlier, later) -> later);
  }

  /** Returns the title, unless it is erased or the entries omit it. */
  public Optional<String> title() {
    return latest(MatterType.TITLE).filter(Value.Text.class::isInstance).map(Value::displayText);
  }

  /** Returns the id of the body whose meeting actions the matter holds. */
  public Optional<String> group() {
    return latest(MatterType.GROUP).filter(Value.Choice.class::isInstance).map(Value::displayText);
  }

  /**
   * Returns every scoring, oldest first. An entry counts if it answers all the scored questions.
   */
  public List<Score> scores(ReviewType type) {
    List<Field> factors =
        type.matter().map(MatterType::score).orElse(List.of()).stream()
            .flatMap(id -> type.questions().filter(field -> field.id().equals(id)).limit(1))
            .toList();
    List<Score> scores = new ArrayList<>();
    for (KnownEntry known : entries) {
      Map<String, Value> answers = known.event().answers();
      factors.stream()
          .mapToInt(field -> rank(field, answers.getOrDefault(field.id(), new Value.NotKnown())))
          .reduce((a, b) -> a * b)
          .stream()
          .filter(value -> value > 0)
          .forEach(value -> scores.add(new Score(value, known.happened(), answers)));
    }
    return scores;
  }

  /** Returns the answer's position in the question's list, from 1, or 0 if it is not in it. */
  private static int rank(Field field, Value answer) {
    return answer.open() instanceof Value.Choice choice
        ? field.options().stream().map(Option::id).toList().indexOf(choice.option()) + 1
        : 0;
  }
}
