package org.candour.config.example;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.ReviewStanding;
import org.candour.time.Civil;
import org.candour.time.Reckoning;

/** Formats the deadlines of an example's case in the notation that examples use. */
record DueWords(ExampleRun run, Example example) {

  /** Returns the deadlines set by a rule, in example notation. */
  String of(String rule) {
    return dues()
        .filter(d -> is(d, rule))
        .map(DueWords::words)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the deadlines of the case's own duties and of the example's review, if it names one.
   */
  private Stream<Due> dues() {
    Stream<Due> ofCase =
        run.standing().itself().stream().map(ReviewStanding::due).flatMap(List::stream);
    return example.review().isEmpty() && run.framework().ofCase().isPresent()
        ? ofCase
        : Stream.concat(review().due().stream(), ofCase);
  }

  private static boolean is(Due due, String rule) {
    return due.rule().id().value().equals(rule);
  }

  private static String words(Due due) {
    Optional<String> closes =
        due.extendedFrom().isPresent()
            ? due.day().map(Object::toString)
            : due.reckoning().map(DueWords::words).or(() -> due.day().map(Object::toString));
    Optional<String> opens = due.opens().map(DueWords::words);
    if (opens.isPresent()) {
      return closes.map(end -> opens.get() + " to " + end).orElse("not before " + opens.get());
    }
    return closes.orElseGet(
        () -> due.state() == Due.State.NOT_YET_RUNNING ? "not running" : "no date");
  }

  private static String words(Reckoning reckoning) {
    if (!reckoning.limit().toTheMoment()) {
      return reckoning.day().toString();
    }
    return reckoning
        .lastMoment()
        .atZone(Civil.LONDON)
        .toLocalDateTime()
        .toString()
        .replace('T', ' ')
        .substring(0, 16);
  }

  /** Returns the ids of the rules whose deadlines are overdue. */
  Set<String> overdue() {
    return dues()
        .filter(d -> d.state() == Due.State.OVERDUE)
        .map(d -> d.rule().id().value())
        .collect(Collectors.toSet());
  }

  /** Returns the user-facing text of all the deadlines. */
  String says() {
    Supplier<String> all = () -> dues().map(Due::says).collect(Collectors.joining(" "));
    return run.opened() && example.review().isPresent() ? all.get() : "";
  }

  private ReviewStanding review() {
    return run.standing(
        example.review().orElseThrow(() -> new Cannot("The example names no review.")));
  }
}
