package org.candour.application.assurance.scrutiny;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.reporting.exceptions.CaseExceptions;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ReviewExceptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A worksheet's time limits and exceptions")
class ReviewConductTest {
  private static final LocalDate DUE = LocalDate.of(2026, 12, 4);

  private static String timing(Optional<LocalDate> done, Optional<String> lateBy, LocalDate today) {
    ReviewExceptions.Limit limit =
        new ReviewExceptions.Limit(
            "Send it", true, new ExceptionItem.Timing(DUE, DUE, done, lateBy));
    Section.Line line =
        new ReviewConduct(new CaseExceptions(List.of(), List.of(limit), Set.of()), today)
            .timing()
            .lines()
            .get(0);
    return line.label() + ": " + line.text();
  }

  @Test
  void label_each_date_and_tell_late_work_from_work_that_was_never_done() {
    LocalDate later = DUE.plusMonths(3);

    assertThat(timing(Optional.of(DUE.minusDays(1)), Optional.empty(), later))
        .isEqualTo("On time: Send it. Due: 4 December 2026. Done: 3 December 2026.");
    assertThat(timing(Optional.of(DUE.plusDays(4)), Optional.of("2 working days"), later))
        .isEqualTo("2 working days late: Send it. Due: 4 December 2026. Done: 8 December 2026.");
    assertThat(timing(Optional.empty(), Optional.empty(), later))
        .isEqualTo("Missed: Send it. Due: 4 December 2026. Done: Not done.");
    assertThat(timing(Optional.empty(), Optional.empty(), DUE)).startsWith("Not yet due");
  }

  @Test
  void say_none_only_of_what_was_measured() {
    assertThat(labels(Set.of(ExceptionItem.Kind.values()))).containsExactly("");
    assertThat(labels(Set.of(ExceptionItem.Kind.DEPARTURE))).containsExactly("", "Not measured");
    assertThat(labels(Set.of())).containsExactly("Not measured");
  }

  private static List<String> labels(Set<ExceptionItem.Kind> measured) {
    return new ReviewConduct(new CaseExceptions(List.of(), List.of(), measured), DUE)
        .exceptions().lines().stream().map(Section.Line::label).toList();
  }
}
