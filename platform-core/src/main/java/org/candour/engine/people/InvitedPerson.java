package org.candour.engine.people;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * An invited person. Until they accept, they have a provisional id, hold no role and are not named
 * anywhere; their appointments are reserved for them.
 *
 * @param person the provisional id
 * @param sequence the sequence number of the latest invitation entry; only its link is valid
 * @param since when that invitation was made
 * @param account their id in the partnership, once they have accepted
 * @param ended when they accepted, or when the invitation was withdrawn
 * @param moves the existing person whom the link moves to a new account; empty for a newcomer
 * @param until when the link expires, which is the last instant of a day
 */
public record InvitedPerson(
    PersonId person,
    long sequence,
    Instant since,
    Optional<PersonId> account,
    Optional<Instant> ended,
    Optional<PersonId> moves,
    Instant until) {
  /** How long an invitation link is valid, unless it is extended. */
  public static final Duration LINK = Duration.ofDays(7);

  private static final Duration LONGEST_LINK = Duration.ofDays(90);

  InvitedPerson(
      PersonId person,
      long sequence,
      Instant since,
      Optional<PersonId> account,
      Optional<Instant> ended,
      Optional<PersonId> moves) {
    this(person, sequence, since, account, ended, moves, endOfDay(since.plus(LINK)));
  }

  /** Returns the provisional person id for this invitation id. */
  public static PersonId provisionalId(String id) {
    return PersonId.provisional(id);
  }

  /** Returns whether this is an invitee's provisional id rather than an account. */
  public static boolean isProvisional(PersonId person) {
    return PersonId.isProvisional(person);
  }

  /** Returns whether the invitation is still pending. */
  public boolean isPending() {
    return ended.isEmpty();
  }

  /** Returns this invitation lasting at least to the end of that day, within its limit. */
  public InvitedPerson extendedTo(Instant wanted) {
    Instant end = wanted.isBefore(latestExpiry()) ? endOfDay(wanted) : latestExpiry();
    return end.isAfter(until)
        ? new InvitedPerson(person, sequence, since, account, ended, moves, end)
        : this;
  }

  /** Returns the limit of any extension. A link that moves an account is never extended. */
  Instant latestExpiry() {
    return endOfDay(since.plus(moves.isPresent() ? LINK : LONGEST_LINK));
  }

  private static Instant endOfDay(Instant instant) {
    return LondonTime.endOf(LondonTime.dayOf(instant)).minusNanos(1000);
  }

  InvitedPerson reissued(long entry, Instant at) {
    return new InvitedPerson(person, entry, at, account, ended, moves);
  }

  InvitedPerson ending(Optional<PersonId> as, Instant at) {
    return new InvitedPerson(person, sequence, since, as, Optional.of(at), moves, until);
  }

  /**
   * Resolves a reserved appointment. It lapses if the invitation was withdrawn. Otherwise it starts
   * no earlier than the day of acceptance, provided that it had not already ended.
   */
  Optional<AppointmentStatus> resolve(AppointmentStatus offered) {
    if (isPending()) {
      return Optional.of(offered);
    }
    LocalDate day = LondonTime.dayOf(ended.orElseThrow());
    Appointment appointment = offered.appointment();
    return account
        .filter(in -> appointment.until().map(last -> !last.isBefore(day)).orElse(true))
        .map(
            in ->
                offered.withAppointment(
                    new Appointment(
                        in,
                        appointment.agency(),
                        appointment.holding(),
                        appointment.from().isBefore(day) ? day : appointment.from(),
                        appointment.until(),
                        appointment.left())));
  }
}
