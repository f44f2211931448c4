package org.candour.web.meetings.sitting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingView.Candidate;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.MeetingEvent.MeetingInvitationAnswered;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.Invitees.Invitee;

/**
 * Who is listed in the attendance table, and what it starts with. Until attendance is saved it
 * follows the replies, and the chair follows the policy.
 */
record Roll(MeetingScreen screen) {

  private MeetingView view() {
    return screen.view();
  }

  static Optional<Attendee> findPresent(MeetingView view, PersonId person) {
    return view.status().present().stream()
        .filter(attendee -> attendee.person().equals(person))
        .findFirst();
  }

  /** Returns member for a seat holder, deputy for a stand-in, and otherwise in attendance. */
  static AttendanceClass defaultClass(Candidate candidate) {
    if (candidate.seats().isEmpty()) {
      return AttendanceClass.IN_ATTENDANCE;
    }
    return candidate.seats().stream().allMatch(seat -> seat.endsWith("(deputy)"))
        ? AttendanceClass.DEPUTY
        : AttendanceClass.MEMBER;
  }

  /** Returns the members, with a named deputy in place of their member, and then the guests. */
  List<Candidate> listed() {
    return view().maySit().stream()
        .filter(this::isListed)
        .sorted(Comparator.comparing(candidate -> candidate.seats().isEmpty()))
        .toList();
  }

  private boolean isListed(Candidate candidate) {
    PersonId person = new PersonId(candidate.person());
    if (findPresent(view(), person).isPresent()
        || hasLeft(person)
        || deputisesFor(person).isPresent()) {
      return true;
    }
    return invitee(person)
        .map(invitee -> invitee.reply().flatMap(MeetingInvitationAnswered::deputy).isEmpty())
        .orElse(defaultClass(candidate) == AttendanceClass.MEMBER);
  }

  boolean hasLeft(PersonId person) {
    return view().status().left().stream().anyMatch(attendee -> attendee.person().equals(person));
  }

  Optional<PersonId> deputisesFor(PersonId person) {
    return view().expected().stream()
        .filter(
            invitee ->
                invitee
                    .reply()
                    .flatMap(MeetingInvitationAnswered::deputy)
                    .equals(Optional.of(person)))
        .map(Invitee::person)
        .findFirst();
  }

  Whereabouts whereabouts(PersonId person) {
    Optional<Attendee> present = findPresent(view(), person);
    if (present.isPresent()) {
      return Whereabouts.of(present.get().mode());
    }
    if (hasLeft(person)) {
      return Whereabouts.LEFT;
    }
    if (apologises(person)) {
      return Whereabouts.APOLOGIES;
    }
    boolean expected =
        deputisesFor(person).isPresent() || invitee(person).flatMap(Invitee::reply).isPresent();
    return expected && !view().status().attended()
        ? Whereabouts.of(view().status().mode())
        : Whereabouts.AWAY;
  }

  /** Apologies that were sent stay on the record, so they take the place of Absent. */
  List<Whereabouts> choices(PersonId person) {
    List<Whereabouts> choices = new ArrayList<>(List.of(Whereabouts.ROOM, Whereabouts.ONLINE));
    if (!view().isOver(screen.now()) && new PersonAttendance(view(), person).canBeRestored()) {
      choices.add(Whereabouts.JOINED);
    }
    if (came(person)) {
      choices.add(Whereabouts.LEFT);
    }
    if (apologises(person)
        || view().inviteesToReplyFor(screen.now()).stream()
            .anyMatch(invitee -> invitee.person().equals(person))) {
      choices.add(Whereabouts.APOLOGIES);
    }
    if (!apologises(person)) {
      choices.add(Whereabouts.AWAY);
    }
    return choices;
  }

  boolean came(PersonId person) {
    return findPresent(view(), person).isPresent() || hasLeft(person);
  }

  boolean apologises(PersonId person) {
    return invitee(person).filter(Invitee::apologises).isPresent();
  }

  private Optional<Invitee> invitee(PersonId person) {
    return view().expected().stream()
        .filter(invitee -> invitee.person().equals(person))
        .findFirst();
  }

  /** Returns the recorded chair, or else the one person whom the policy points to. */
  Optional<PersonId> chair() {
    ItemSitting sitting = screen.sitting();
    boolean unsaved = !view().status().attended();
    return view()
        .status()
        .chair()
        .or(
            () ->
                sitting
                    .designatedChair()
                    .filter(
                        person ->
                            unsaved ? !apologises(person) : sitting.mayChair().contains(person)))
        .or(this::onlyEligibleChair);
  }

  /** Returns the one member whom the policy singles out among those present, if it does. */
  Optional<PersonId> onlyEligibleChair() {
    ItemSitting sitting = screen.sitting();
    boolean othersPresent =
        sitting.present().stream()
            .anyMatch(
                attendee ->
                    attendee.as().seated() && !sitting.mayChair().contains(attendee.person()));
    return sitting.mayChair().size() == 1 && othersPresent
        ? Optional.of(sitting.mayChair().get(0))
        : Optional.empty();
  }

  /** Whether an absent member is eligible is known only if the policy names one chair. */
  boolean mayChair(PersonId person) {
    ItemSitting sitting = screen.sitting();
    if (findPresent(view(), person).isPresent()) {
      return sitting.mayChair().contains(person);
    }
    return sitting.designatedChair().map(person::equals).orElse(!view().status().attended());
  }
}
