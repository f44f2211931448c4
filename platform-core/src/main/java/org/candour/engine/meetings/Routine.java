package org.candour.engine.meetings;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.body.Programme;
import org.candour.body.frequency.AgainAndAgain;
import org.candour.body.frequency.Expected;
import org.candour.body.frequency.Frequency;
import org.candour.body.frequency.Occurrences;
import org.candour.framework.Constitution;
import org.candour.framework.Framework;
import org.candour.pathway.StandingDuty;
import org.candour.time.WorkingCalendar;

/** Calculates the status of recurring meetings and duties on a day. */
public record Routine(
    Framework framework, DutyHistory practice, LocalDate day, WorkingCalendar calendar) {
  public List<Recurring> meetings(String body) {
    return Optional.ofNullable(framework.bodies().get(body)).stream()
        .flatMap(its -> its.meetings().stream().flatMap(rule -> of(its, rule).stream()))
        .filter(this::isKnown)
        .toList();
  }

  public List<Recurring> duties() {
    return framework.duties().values().stream()
        .flatMap(duty -> of(duty).stream())
        .filter(this::isKnown)
        .toList();
  }

  /** An occurrence due before the history begins is not reported as missed. */
  private boolean isKnown(Recurring recurring) {
    Expected.State state = recurring.expected().state();
    boolean passed = state == Expected.State.MISSED || state == Expected.State.UNUSUAL;
    return !passed
        || practice.begins().map(first -> !recurring.expected().by().isBefore(first)).orElse(true);
  }

  /**
   * Returns the default start date, which is when the framework takes effect. A rolling frequency
   * cannot start before the history begins.
   */
  private LocalDate first(Frequency frequency) {
    LocalDate inForce = framework.inForceFrom();
    boolean rolling = frequency instanceof AgainAndAgain its && its.recurrence().fromTheLast();
    return rolling ? practice.begins().filter(inForce::isBefore).orElse(inForce) : inForce;
  }

  private Occurrences diary(StandingDuty duty, Frequency frequency) {
    return new Occurrences(
        duty.since().orElse(first(frequency)),
        practice.done().getOrDefault(duty.id(), List.of()),
        practice.occasions(),
        practice.live(),
        Occurrences.Words.DUTY);
  }

  private List<Recurring> of(StandingDuty duty) {
    return duty.frequencies().stream()
        .flatMap(frequency -> frequency.on(day, diary(duty, frequency), calendar).stream())
        .map(
            expected ->
                new Recurring(
                    duty.id(),
                    duty.name(),
                    duty.rule(),
                    duty.owner().code(),
                    duty.owner().name(),
                    expected))
        .toList();
  }

  private List<Recurring> of(Constitution its, Programme programme) {
    String body = its.body().id();
    List<Programme.Held> meetings = practice.meetings().getOrDefault(body, List.of());
    return programme
        .on(
            day,
            first(programme.frequency()),
            meetings,
            practice.occasions(),
            practice.live(),
            calendar)
        .stream()
        .map(
            expected ->
                new Recurring(
                    body,
                    its.body().name(),
                    programme.rule(),
                    "body:" + body,
                    its.body().name(),
                    expected))
        .toList();
  }
}
