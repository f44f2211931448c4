package org.candour.web.people;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.text.FrameworkNames;

/** Formats appointments and classifies them as current, future or past. */
record AppointmentFormatter(PeopleView view) {
  /** When an appointment is held, relative to the time of the page. */
  enum Time {
    NOW,
    LATER,
    EARLIER
  }

  Time of(Appointment appointment) {
    if (InvitedPerson.isProvisional(appointment.person())
        || appointment.from().isAfter(LondonTime.dayOf(view.now()))) {
      return Time.LATER;
    }
    return appointment.isActiveAt(view.now()) ? Time.NOW : Time.EARLIER;
  }

  String role(AppointmentStatus status) {
    return FrameworkNames.holding(view.framework(), status.appointment().holding());
  }

  /** Returns an empty string for an independent person, who acts for no agency. */
  String agency(AppointmentStatus status) {
    String agency = status.appointment().agency();
    return agency.equals(Appointment.NO_AGENCY)
        ? ""
        : view.framework().register().agencyName(agency);
  }

  /** Formats the period, as in "Since 1 April 2026, until 31 March 2028". */
  String period(Appointment appointment) {
    String from = LondonTime.format(appointment.from());
    Optional<String> until = appointment.until().map(LondonTime::format);
    String at = appointment.left().map(LondonTime::format).map(t -> ", ended " + t).orElse("");
    return switch (of(appointment)) {
      case NOW -> "Since " + from + until.map(u -> ", until " + u).orElse("");
      case LATER -> "From " + from + until.map(u -> " until " + u).orElse("");
      case EARLIER -> from + " to " + until.orElse("") + at;
    };
  }

  List<AppointmentStatus> of(PersonId person) {
    return view.roster().held().stream()
        .filter(h -> !h.withdrawn() && h.appointment().person().equals(person))
        .toList();
  }

  String name(PersonId person) {
    return PersonNames.nameOf(view.names(), person);
  }

  /** Finds a known person by id, including by the id that they had as an invitee. */
  Optional<PersonId> person(String id) {
    return PersonId.of(id)
        .map(view.roster()::resolve)
        .filter(person -> view.roster().people().contains(person));
  }

  /** Describes a person's pending invitation or link for a new account, if they have one. */
  Optional<PendingInvitationRow> pendingInvitation(PersonId person, Caller caller) {
    return view.roster()
        .invitation(person)
        .filter(InvitedPerson::isPending)
        .or(() -> view.roster().accountChange(person).filter(link -> caller.canManageAccounts()))
        .map(invited -> invitationRow(invited, person, caller));
  }

  private PendingInvitationRow invitationRow(
      InvitedPerson invited, PersonId person, Caller caller) {
    boolean changesAccount = invited.moves().isPresent();
    String sent = LondonTime.format(LondonTime.dayOf(invited.since()));
    String expiry = LondonTime.format(LondonTime.dayOf(invited.until()));
    return new PendingInvitationRow(
        invited.person().value(),
        name(person),
        PeopleUrls.person(caller, person),
        (changesAccount ? "Link for a new account sent on " : "Invited on ")
            + sent
            + ", not yet accepted.",
        view.now().isBefore(invited.until())
            ? "The link works until " + expiry + "."
            : "The link expired on " + expiry + ". Send it again, or withdraw it.",
        changesAccount
            ? List.of(accountChange(invited))
            : of(person).stream().map(this::offered).toList());
  }

  private String accountChange(InvitedPerson link) {
    return view.roster().address(link.person()).map(address -> "For " + address + ". ").orElse("")
        + "Their current account works until they accept.";
  }

  private String offered(AppointmentStatus status) {
    return role(status) + ", from " + LondonTime.format(status.appointment().from());
  }
}
