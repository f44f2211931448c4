package org.candour.engine.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.body.frequency.ExpectedOccurrence;
import org.candour.domain.body.frequency.FixedInterval;
import org.candour.domain.body.frequency.Frequency;
import org.candour.domain.body.frequency.Occurrences;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.time.WorkingCalendar;

/** Calculates the status of recurring meetings and duties on a day. */
public record RecurringObligationCalculator(
    Framework framework, DutyHistory history, LocalDate day, WorkingCalendar calendar) {
  public List<RecurringObligation> meetings(String body, Optional<LocalDate> formed) {
    return Optional.ofNullable(framework.bodies().get(body)).stream()
        .flatMap(
            constitution ->
                constitution.meetings().stream()
                    .flatMap(rule -> of(constitution, rule, formed).stream()))
        .filter(this::isKnown)
        .toList();
  }

  public List<RecurringObligation> duties() {
    return duties(duty -> Optional.empty());
  }

  /** Counts each duty from the day on which an earlier version first required it, if one did. */
  public List<RecurringObligation> duties(Function<RecurringDuty, Optional<LocalDate>> since) {
    return framework.duties().values().stream()
        .flatMap(duty -> of(duty, since.apply(duty).orElse(framework.inForceFrom())).stream())
        .filter(this::isKnown)
        .toList();
  }

  /** An occurrence due before the history begins is not reported as missed. */
  private boolean isKnown(RecurringObligation recurring) {
    ExpectedOccurrence.State state = recurring.expected().state();
    boolean passed =
        state == ExpectedOccurrence.State.MISSED || state == ExpectedOccurrence.State.UNUSUAL;
    return !passed
        || history.begins().map(first -> !recurring.expected().by().isBefore(first)).orElse(true);
  }

  /**
   * Returns the default start date, which is when the framework takes effect. A rolling frequency
   * cannot start before the history begins.
   */
  private LocalDate defaultStart(Frequency frequency, LocalDate inForce) {
    boolean rolling =
        frequency instanceof FixedInterval fixedInterval
            && fixedInterval.recurrence().fromTheLast();
    return rolling ? history.begins().filter(inForce::isBefore).orElse(inForce) : inForce;
  }

  private Occurrences occurrences(RecurringDuty duty, Frequency frequency, LocalDate inForce) {
    return new Occurrences(
        duty.since().orElse(defaultStart(frequency, inForce)),
        history.done().getOrDefault(duty.id(), List.of()),
        history.occasions(),
        history.live(),
        Occurrences.Labels.DUTY,
        LocalDate.MIN);
  }

  private List<RecurringObligation> of(RecurringDuty duty, LocalDate inForce) {
    return duty.frequencies().stream()
        .flatMap(frequency -> of(duty, frequency, occurrences(duty, frequency, inForce)).stream())
        .toList();
  }

  private List<RecurringObligation> of(
      RecurringDuty duty, Frequency frequency, Occurrences occurrences) {
    List<LocalDate> done = frequency.countedDays(occurrences, day);
    return frequency.on(day, occurrences, calendar).stream()
        .map(expected -> duty.rule().level() == Enforcement.INFORM ? expected.asGuide() : expected)
        .map(
            expected ->
                new RecurringObligation(
                    duty.id(),
                    duty.name(),
                    duty.rule(),
                    duty.owner().code(),
                    duty.owner().name(),
                    withClosure(expected),
                    isOutstanding(expected, done)))
        .toList();
  }

  private List<RecurringObligation> of(
      Constitution constitution, MeetingProgramme programme, Optional<LocalDate> formed) {
    String body = constitution.body().id();
    List<MeetingProgramme.Held> meetings = history.meetings().getOrDefault(body, List.of());
    List<ExpectedOccurrence> occurrences =
        programme.on(
            day,
            defaultStart(programme.frequency(), framework.inForceFrom()),
            formed,
            meetings,
            history.occasions(),
            history.live(),
            calendar);
    List<LocalDate> held =
        meetings.stream().map(MeetingProgramme.Held::day).filter(day::isAfter).toList();
    return occurrences.stream()
        .map(
            expected ->
                new RecurringObligation(
                    body,
                    constitution.body().name(),
                    programme.rule(),
                    "body:" + body,
                    constitution.body().name(),
                    withClosure(expected),
                    isOutstanding(expected, held)))
        .toList();
  }

  private static boolean isOutstanding(ExpectedOccurrence expected, List<LocalDate> done) {
    return expected.open()
        || (expected.state() == ExpectedOccurrence.State.MISSED
            && done.stream().noneMatch(expected.by()::isBefore));
  }

  private ExpectedOccurrence withClosure(ExpectedOccurrence expected) {
    return expected.state() == ExpectedOccurrence.State.OPEN
        ? new ExpectedOccurrence(
            expected.state(),
            expected.by(),
            expected.message() + calendar.closedNotice(expected.by()))
        : expected;
  }
}
