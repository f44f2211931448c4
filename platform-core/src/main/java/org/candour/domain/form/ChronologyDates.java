package org.candour.domain.form;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.TimeOfDayParser;

/**
 * Checks when a chronology's events are said to have happened, because a typing error would
 * misplace an event when it is merged. Forms, uploads and the API share these rules.
 */
public final class ChronologyDates {
  private ChronologyDates() {}

  /** Returns why this cannot be the date of an event, if it cannot. */
  public static Optional<String> dayProblem(Value day, LocalDate today) {
    return day.knownDay()
        .filter(known -> known.first().isAfter(today))
        .map(
            known ->
                "“"
                    + day.displayText()
                    + "” is in the future. Write the date on which it happened.");
  }

  /** Returns why this cannot be the time of an event, if it cannot. Words are always allowed. */
  public static Optional<String> timeProblem(String time) {
    return TimeOfDayParser.isImpossible(time)
        ? Optional.of("“" + time + "” is not a real time. Write a time from 00:00 to 23:59.")
        : Optional.empty();
  }

  /**
   * Checks an answer, if it is a chronology.
   *
   * @param stored earlier answers to the question, whose dates and times may stay as they are
   */
  public static Optional<Reason> validate(
      Field field, Value answer, Stream<Value> stored, LocalDate today) {
    if (field.kind() != FieldKind.CHRONOLOGY) {
      return Optional.empty();
    }
    List<Map<String, Value>> rows = rows(answer);
    if (rows.stream().allMatch(row -> problem(row, today).isEmpty())) {
      return Optional.empty();
    }
    Set<List<Object>> kept =
        stored
            .flatMap(value -> rows(value).stream())
            .map(ChronologyDates::when)
            .collect(Collectors.toSet());
    for (int index = 0; index < rows.size(); index++) {
      Map<String, Value> row = rows.get(index);
      Optional<String> problem = problem(row, today);
      if (problem.isPresent() && !kept.contains(when(row))) {
        return Optional.of(
            Reason.input(
                field.id(),
                "“" + field.label() + "”, entry " + (index + 1) + ": " + problem.get()));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> problem(Map<String, Value> row, LocalDate today) {
    return Optional.ofNullable(row.get(Chronology.DAY))
        .flatMap(day -> dayProblem(day, today))
        .or(() -> timeProblem(Chronology.timeText(row)));
  }

  private static List<Object> when(Map<String, Value> row) {
    return List.of(Chronology.day(row), Chronology.timeText(row));
  }

  private static List<Map<String, Value>> rows(Value answer) {
    return answer.open() instanceof Value.Rows table ? table.rows() : List.of();
  }
}
