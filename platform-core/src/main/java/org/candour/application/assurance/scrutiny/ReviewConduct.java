package org.candour.application.assurance.scrutiny;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.reporting.exceptions.CaseExceptions;
import org.candour.application.reporting.exceptions.ExceptionLine;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ReviewExceptions;

/** A worksheet's account of a review's time limits and exceptions. */
public record ReviewConduct(CaseExceptions found, LocalDate today) {

  public static final String NO_LIMIT = "Not set: the policy has no time limit for this decision.";

  /**
   * A time limit that counts, in words.
   *
   * @param firstDue says when it was due before an extension; otherwise empty
   * @param lateness such as "On time" or "6 working days late"
   */
  public record Limit(
      String name, String due, String firstDue, String done, String lateness, boolean missed) {}

  public List<Limit> limits() {
    return found.limits().stream().map(this::limit).toList();
  }

  private Limit limit(ReviewExceptions.Limit limit) {
    ExceptionItem.Timing timing = limit.timing();
    boolean missed =
        timing.lateBy().isPresent() || timing.done().orElse(today).isAfter(timing.due());
    return new Limit(
        limit.name(),
        LondonTime.format(timing.due()),
        timing.isExtended() ? "First due " + LondonTime.format(timing.firstDue()) : "",
        timing.done().map(LondonTime::format).orElse("Not done"),
        timing.lateBy().map(late -> late + " late").orElse(withoutDays(timing, missed)),
        missed);
  }

  private static String withoutDays(ExceptionItem.Timing timing, boolean missed) {
    if (missed) {
      return "Missed";
    }
    return timing.done().isPresent() ? "On time" : "Not yet due";
  }

  /** Returns the same limits as paragraphs. */
  public Section timing() {
    return Section.of(
        "Timing",
        limits().stream()
            .map(
                limit ->
                    new Section.Line(
                        limit.lateness(),
                        "%s. Due: %s. Done: %s."
                            .formatted(limit.name(), limit.due(), limit.done())))
            .toList(),
        NO_LIMIT);
  }

  /** Lists the exceptions, and then the kinds that could not be measured. */
  public Section exceptions() {
    List<Section.Line> lines = found.lines().stream().map(ReviewConduct::line).toList();
    List<String> unmeasured =
        Stream.of(ExceptionItem.Kind.values())
            .filter(kind -> !found.measured().contains(kind))
            .map(ExceptionItem.Kind::label)
            .toList();
    return new Section(
        "Exceptions",
        Stream.of(
                lines.isEmpty() && !found.measured().isEmpty()
                    ? List.of(new Section.Line("", "None."))
                    : lines,
                unmeasured.isEmpty()
                    ? List.<Section.Line>of()
                    : List.of(
                        new Section.Line(
                            CaseExceptions.NOT_MEASURED, sentences(unmeasured.stream()))))
            .flatMap(List::stream)
            .toList());
  }

  private static Section.Line line(ExceptionLine line) {
    return new Section.Line(
        line.title(), sentences(Stream.of(line.note(), line.owner(), line.when(), line.dates())));
  }

  private static String sentences(Stream<String> parts) {
    return String.join(". ", parts.filter(part -> !part.isEmpty()).toList()) + ".";
  }
}
