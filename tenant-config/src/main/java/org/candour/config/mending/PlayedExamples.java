package org.candour.config.mending;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.config.FrameworkReader;
import org.candour.config.ReadFramework;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.defect.Defect;
import org.candour.config.example.Example;
import org.candour.config.example.Examples;
import org.candour.config.example.Result;
import org.candour.framework.Framework;
import org.candour.time.WorkingCalendar;

/**
 * Runs a draft's examples against its current rules.
 *
 * @param examples the runnable examples
 * @param defects the validation errors in the others
 */
public record PlayedExamples(
    Framework framework, Examples examples, List<Defect> defects, WorkingCalendar calendar) {
  private static final Duration LONGEST = Duration.ofMinutes(3);

  public PlayedExamples {
    defects = List.copyOf(defects);
  }

  /** Parses the examples in a text. */
  public static PlayedExamples of(Framework framework, String yaml) {
    return of(framework, Examples.none(), yaml);
  }

  /**
   * Combines embedded and separate examples. An invalid example is skipped, so that the others can
   * still run.
   *
   * @param own the examples embedded in the policy
   * @param yaml the separate examples; empty if there are none
   */
  public static PlayedExamples of(Framework framework, Examples own, String yaml) {
    ReadFramework read = read(framework, yaml);
    List<Defect> defects = read.defects();
    String sound = yaml;
    while (!read.defects().isEmpty()) {
      List<String> amiss = read.defects().stream().map(one -> one.place().path()).toList();
      Optional<ExamplesOut> out = ExamplesOut.of(sound, amiss).filter(its -> its.count() > 0);
      sound = out.map(ExamplesOut::text).orElse("");
      read = read(framework, sound);
    }
    return new PlayedExamples(
        framework, own.and(read.examples()), defects, BankHolidays.of(framework.bankHolidays()));
  }

  private static ReadFramework read(Framework framework, String yaml) {
    return yaml.isBlank()
        ? new ReadFramework(Optional.of(framework), Examples.none(), List.of(), List.of())
        : new FrameworkReader().examples(framework, yaml.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the failures among the examples that cover any of these rules. */
  public List<Result> failing(Collection<String> rules) {
    return examples.all().stream()
        .filter(example -> example.rules().stream().anyMatch(rules::contains))
        .map(examples.by(framework, calendar)::result)
        .filter(result -> !result.holds())
        .toList();
  }

  /** Returns the failures among the examples with these ids. */
  List<Result> failingOf(Collection<String> ids) {
    return examples.all().stream()
        .filter(example -> ids.contains(example.id()))
        .map(examples.by(framework, calendar)::result)
        .filter(result -> !result.holds())
        .toList();
  }

  /** Returns the failures of one example, including all its rows. */
  List<Result> failingOf(String id) {
    return failingOf(
        examples.all().stream()
            .map(Example::id)
            .filter(its -> its.equals(id) || its.startsWith(id + "["))
            .toList());
  }

  /** Returns all failures. An example not started within the time limit counts as one. */
  public List<Result> failing() {
    return examples.run(framework, calendar, LONGEST).stream()
        .filter(result -> !result.holds())
        .toList();
  }
}
