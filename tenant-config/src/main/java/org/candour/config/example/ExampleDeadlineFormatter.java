package org.candour.config.example;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;

/** Formats the deadlines of an example's case in the notation that examples use. */
record ExampleDeadlineFormatter(ExampleRun run, Example example) {

  /** Returns the deadlines set by a rule, in example notation. */
  String of(String rule) {
    return dues()
        .filter(d -> isSetBy(d, rule))
        .map(ExampleDeadlineFormatter::format)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the deadlines of the case's own duties and of the example's review, if it names one.
   */
  private Stream<StepDeadline> dues() {
    Stream<StepDeadline> ofCase =
        run.status().caseDuties().stream().map(ReviewStatus::due).flatMap(List::stream);
    return example.review().isEmpty() && run.framework().ofCase().isPresent()
        ? ofCase
        : Stream.concat(review().due().stream(), ofCase);
  }

  private static boolean isSetBy(StepDeadline due, String rule) {
    return due.rule().id().value().equals(rule);
  }

  private static String format(StepDeadline due) {
    Optional<String> closes =
        due.extendedFrom().isPresent() || due.uncapped().isPresent()
            ? due.day().map(Object::toString)
            : due.calculation()
                .map(ExampleDeadlineFormatter::format)
                .or(() -> due.day().map(Object::toString));
    Optional<String> opens =
        due.opens().or(due::waivedOpening).map(ExampleDeadlineFormatter::format);
    if (opens.isPresent()) {
      return closes.map(end -> opens.get() + " to " + end).orElse("not before " + opens.get());
    }
    return closes.orElseGet(
        () -> due.state() == StepDeadline.State.NOT_YET_RUNNING ? "not running" : "no date");
  }

  private static String format(DeadlineCalculation calculation) {
    if (!calculation.limit().endsAtExactTime()) {
      return calculation.day().toString();
    }
    return calculation
        .lastMoment()
        .atZone(LondonTime.LONDON)
        .toLocalDateTime()
        .toString()
        .replace('T', ' ')
        .substring(0, 16);
  }

  /** Returns the ids of the rules whose deadlines are overdue. */
  Set<String> overdue() {
    return rulesIn(StepDeadline.State.OVERDUE);
  }

  /** Returns the ids of the rules whose deadlines were met late. */
  Set<String> metLate() {
    return rulesIn(StepDeadline.State.MET_LATE);
  }

  private Set<String> rulesIn(StepDeadline.State state) {
    return dues()
        .filter(d -> d.state() == state)
        .map(d -> d.rule().id().value())
        .collect(Collectors.toSet());
  }

  /** Returns the user-facing text of all the deadlines. */
  String messages() {
    Supplier<String> all =
        () -> dues().map(StepDeadline::messageWithClosure).collect(Collectors.joining(" "));
    return run.isCaseOpened() && example.review().isPresent() ? all.get() : "";
  }

  private ReviewStatus review() {
    return run.status(example.requiredReview());
  }
}
