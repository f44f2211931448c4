package org.candour.web.people;

import java.util.List;
import java.util.Optional;
import org.candour.body.appointment.Appointment;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.engine.people.Held;
import org.candour.engine.people.InvitedPerson;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.wording.FrameworkNames;

/** Formats appointments and classifies them as current, future or past. */
record Spans(PeopleView view) {
  /** When an appointment is held, relative to the time of the page. */
  enum Time {
    NOW,
    LATER,
    EARLIER
  }

  Time of(Appointment its) {
    if (InvitedPerson.is(its.person()) || its.from().isAfter(Civil.dayOf(view.now()))) {
      return Time.LATER;
    }
    return its.at(view.now()) ? Time.NOW : Time.EARLIER;
  }

  String what(Held held) {
    return FrameworkNames.holding(view.framework(), held.appointment().holding());
  }

  String agency(Held held) {
    return view.framework().register().agencyName(held.appointment().agency());
  }

  /** Formats the period, as in "Since 1 April 2026, until 31 March 2028". */
  String when(Appointment its) {
    String from = Civil.words(its.from());
    Optional<String> until = its.until().map(Civil::words);
    String at = its.left().map(Civil::words).map(t -> ", ended " + t).orElse("");
    return switch (of(its)) {
      case NOW -> "Since " + from + until.map(u -> ", until " + u).orElse("");
      case LATER -> "From " + from + until.map(u -> " until " + u).orElse("");
      case EARLIER -> from + " to " + until.orElse("") + at;
    };
  }

  List<Held> of(PersonId person) {
    return view.roster().held().stream()
        .filter(h -> !h.withdrawn() && h.appointment().person().equals(person))
        .toList();
  }

  String name(PersonId person) {
    return view.names().getOrDefault(person.value(), person.value());
  }

  /** Finds a known person by id, including by the id that they had as an invitee. */
  Optional<PersonId> person(String id) {
    return PersonId.of(id)
        .map(view.roster()::who)
        .filter(person -> view.roster().people().contains(person));
  }

  /** Describes a person's pending invitation, if they have one. */
  Optional<InvitedRow> invited(PersonId person, Caller caller) {
    return view.roster()
        .invitation(person)
        .filter(InvitedPerson::waits)
        .map(
            its ->
                new InvitedRow(
                    person.value(),
                    name(person),
                    PeopleAddress.person(caller, person),
                    "Invited on " + Civil.words(Civil.dayOf(its.since())) + ", not yet accepted.",
                    view.now().isBefore(its.until())
                        ? "The link works until " + Civil.words(Civil.dayOf(its.until())) + "."
                        : "The link ended on "
                            + Civil.words(Civil.dayOf(its.until()))
                            + ". Send it again, or withdraw it.",
                    of(person).stream().map(this::offered).toList()));
  }

  private String offered(Held held) {
    return what(held) + ", from " + Civil.words(held.appointment().from());
  }
}
