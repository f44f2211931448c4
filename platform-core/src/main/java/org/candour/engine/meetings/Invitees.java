package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent.MeetingInvitationAnswered;
import org.candour.domain.journal.MeetingEvent.MeetingRescheduled;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.KnownEntry;

/**
 * The people expected at a meeting, with their replies: the body's members, anyone invited to an
 * item, and the reviewer and the panel's guests of a review that is on the agenda. The holder of a
 * conditional seat is expected only once a case that has that seat is on the agenda.
 */
public record Invitees(BodyFile bodyFile, MeetingStatus meeting) {

  /**
   * An expected attendee.
   *
   * @param seats the names of their seats; empty if they are invited to an item
   * @param reply their reply, including any deputy; empty if they have not replied
   * @param deputies the people appointed to deputise for them
   */
  public record Invitee(
      PersonId person,
      List<String> seats,
      Optional<MeetingInvitationAnswered> reply,
      List<PersonId> deputies) {
    public Invitee {
      seats = List.copyOf(seats);
      deputies = List.copyOf(deputies);
    }

    /** Returns whether they have sent apologies. */
    public boolean apologises() {
      return reply.filter(meetingAnswered -> !meetingAnswered.comes()).isPresent();
    }
  }

  private LocalDate day() {
    return meeting.startsAt().day();
  }

  /** Returns all invitees, members first. */
  public List<Invitee> all() {
    Optional<Framework> framework = bodyFile.frameworks().on(day());
    return framework
        .flatMap(version -> version.body(bodyFile.body()))
        .map(body -> all(framework.orElseThrow(), body))
        .orElse(List.of());
  }

  /** Returns everyone who has the meeting in their calendar, including nominated deputies. */
  public List<PersonId> people() {
    Map<PersonId, PersonId> deputies = new HashMap<>();
    List<PersonId> invitees = all().stream().map(Invitee::person).toList();
    answered()
        .filter(reply -> invitees.contains(reply.person()))
        .forEach(
            meetingAnswered ->
                meetingAnswered
                    .deputy()
                    .ifPresentOrElse(
                        deputy -> deputies.put(meetingAnswered.person(), deputy),
                        () -> deputies.remove(meetingAnswered.person())));
    return Stream.concat(invitees.stream(), deputies.values().stream()).distinct().toList();
  }

  private Stream<MeetingInvitationAnswered> answered() {
    return bodyFile
        .journal()
        .active(MeetingInvitationAnswered.class)
        .filter(answer -> isThisMeeting(answer.meeting()));
  }

  /** Finds an invitee. Returns empty if the person is not expected. */
  public Optional<Invitee> of(PersonId person) {
    return all().stream().filter(invitee -> invitee.person().equals(person)).findFirst();
  }

  /**
   * Returns whether a person was expected only as a reviewer or a panel's guest, and has ceased to
   * be one since the meeting began. They stay in its record, but are no longer told where it is or
   * how to join.
   */
  public boolean isFormerGuest(PersonId person, Instant now) {
    return now.isAfter(meeting.startsAt().last())
        && isGuest(person, meeting.startsAt())
        && !isGuest(person, new AtInstant(now))
        && of(person).filter(invitee -> invitee.seats().isEmpty()).isPresent();
  }

  private boolean isGuest(PersonId person, EventTime when) {
    return meeting.items().stream().flatMap(item -> guests(item, when)).anyMatch(person::equals);
  }

  private List<Invitee> all(Framework framework, Body body) {
    Map<PersonId, MeetingInvitationAnswered> replies = latestReplies();
    SeatResolver members = seating(framework, body, held -> !(held instanceof Deputises));
    SeatResolver deputies = seating(framework, body, Deputises.class::isInstance);
    List<Invitee> all = new ArrayList<>();
    Set<PersonId> people = new LinkedHashSet<>();
    for (PersonId person : people(members)) {
      List<Seat> seats = seats(members, person);
      if (!seats.isEmpty()) {
        people.add(person);
        all.add(
            new Invitee(
                person,
                seats.stream().map(Seat::name).toList(),
                Optional.ofNullable(replies.get(person)),
                people(deputies).stream()
                    .filter(other -> !other.equals(person))
                    .filter(other -> seats(deputies, other).stream().anyMatch(seats::contains))
                    .toList()));
      }
    }
    meeting.items().stream()
        .flatMap(item -> guests(item, meeting.startsAt()))
        .filter(people::add)
        .forEach(
            person ->
                all.add(
                    new Invitee(
                        person, List.of(), Optional.ofNullable(replies.get(person)), List.of())));
    return all;
  }

  private Stream<PersonId> guests(MeetingStatus.ItemStanding item, EventTime when) {
    return Stream.concat(item.invited().stream(), guestsOfCase(item, when));
  }

  private Stream<PersonId> guestsOfCase(MeetingStatus.ItemStanding item, EventTime when) {
    return Stream.ofNullable(bodyFile.cases().get(item.caseId()))
        .flatMap(
            summary ->
                summary.guests().apply(item, when).stream()
                    .filter(person -> !summary.excluded().contains(person)));
  }

  private SeatResolver seating(Framework framework, Body body, Predicate<Holding> condition) {
    return new SeatResolver(
        framework.register(),
        body,
        new Appointments(
            bodyFile.appointments().all().stream()
                .filter(appointment -> condition.test(appointment.holding()))
                .toList()));
  }

  private List<PersonId> people(SeatResolver seating) {
    return seating.appointments().on(day()).map(Appointment::person).distinct().toList();
  }

  private List<Seat> seats(SeatResolver seating, PersonId person) {
    return seating.carriedBy(person, day()).stream().filter(this::appliesToAgenda).toList();
  }

  private boolean appliesToAgenda(Seat seat) {
    return seat.onlyWhen().isEmpty() || cases().anyMatch(facts -> seat.exists(facts) == Answer.YES);
  }

  private Stream<Facts> cases() {
    return meeting.items().stream()
        .flatMap(item -> Stream.ofNullable(bodyFile.cases().get(item.caseId())))
        .map(BodyFile.CaseSummary::facts);
  }

  /**
   * Returns each person's latest reply. Replies from before the meeting was moved were for another
   * date and are discarded.
   */
  private Map<PersonId, MeetingInvitationAnswered> latestReplies() {
    Map<PersonId, MeetingInvitationAnswered> replies = new HashMap<>();
    for (KnownEntry known : bodyFile.journal().known()) {
      JournalEvent event = known.event();
      if (known.isActive()
          && event instanceof MeetingInvitationAnswered meetingAnswered
          && isThisMeeting(meetingAnswered.meeting())) {
        replies.put(meetingAnswered.person(), meetingAnswered);
      } else if (known.isActive()
          && event instanceof MeetingRescheduled meetingMoved
          && isThisMeeting(meetingMoved.meeting())) {
        replies.clear();
      }
    }
    return replies;
  }

  private boolean isThisMeeting(String id) {
    return id.equals(meeting.meeting());
  }
}
