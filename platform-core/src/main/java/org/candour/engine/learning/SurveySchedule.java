package org.candour.engine.learning;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.learning.SurveyAudience;
import org.candour.engine.assessment.StepStatus;

/** When the survey of one step, and then its one reminder, is sent without anyone asking. */
public record SurveySchedule(Course course, StepStatus step) {
  /** The days from a survey to its reminder. */
  public static final int REMINDER_DAY = 14;

  /** A reminder that was missed, such as while email was off, is not sent later than this. */
  public static final int LAST_REMINDER_DAY = 60;

  /** Whether the survey or its reminder should be sent today. */
  public boolean isDue(LocalDate today) {
    return next(today).filter(day -> !day.isAfter(today)).isPresent();
  }

  /** Returns the day of the next sending, which may have passed. Empty if there will be none. */
  public Optional<LocalDate> next(LocalDate today) {
    List<LocalDate> sent = sent(step.step().items().survey().orElseThrow());
    if (sent.isEmpty()) {
      return step.state() == StepStatus.State.OPEN
          ? dueDay().or(this::dayAfterOtherSurvey)
          : Optional.empty();
    }
    return sent.size() == 1 && !today.isAfter(sent.get(0).plusDays(LAST_REMINDER_DAY))
        ? Optional.of(sent.get(0).plusDays(REMINDER_DAY))
        : Optional.empty();
  }

  /** The first day of its window or, if it has none, its due date. */
  private Optional<LocalDate> dueDay() {
    return step.due().stream()
        .flatMap(due -> due.opens().stream())
        .map(opens -> opens.day())
        .max(Comparator.naturalOrder())
        .or(
            () ->
                step.due().stream()
                    .flatMap(due -> due.day().stream())
                    .min(Comparator.naturalOrder()));
  }

  private Optional<LocalDate> dayAfterOtherSurvey() {
    return Stream.of(SurveyAudience.values())
        .flatMap(audience -> sent(audience).stream())
        .min(Comparator.naturalOrder())
        .map(day -> day.plusDays(1));
  }

  private List<LocalDate> sent(SurveyAudience audience) {
    return course.sendings(audience).stream()
        .map(entry -> entry.metadata().happened().day())
        .toList();
  }
}
