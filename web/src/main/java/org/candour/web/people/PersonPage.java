package org.candour.web.people;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.people.PeopleView;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.ContactDetails;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.text.PartnershipEntryFormatter;

/**
 * View model of one person and their past, current and future appointments.
 *
 * @param signIn their sign-in identifier; empty for users who cannot appoint
 * @param address their work email address; empty if unknown, and for users who cannot appoint
 * @param telephone shown to users who can appoint and to the person themself
 * @param cover a sentence saying who covers for them and when
 * @param reach the URL for changing contact details; empty if the user may not
 * @param invited their invitation, while it is pending
 * @param here the URL for resending or withdrawing it
 * @param appoint the URL for appointing them; empty if the user may not
 * @param rename the URL for renaming them; empty if the user may not
 * @param changeAccount the URL for moving them to a new account; empty outside the business unit
 * @param retention the URL of their retention details; empty outside the business unit
 * @param self whether this is the current user
 * @param left the work left uncovered by an appointment of theirs that has just been ended
 */
public record PersonPage(
    String name,
    String signIn,
    String address,
    String telephone,
    String cover,
    String reach,
    List<PendingInvitationRow> invited,
    String here,
    String key,
    String appoint,
    String rename,
    String changeAccount,
    String retention,
    boolean self,
    UncoveredWorkSection left,
    List<Section> sections) {
  /** The current, future or past appointments. */
  public record Section(String title, String none, List<Row> rows) {}

  /**
   * One appointment and its actions.
   *
   * @param end the URL for ending it; empty if it is over
   * @param withdraw the URL for withdrawing it
   */
  public record Row(PeoplePage.Span span, String because, String end, String withdraw) {}

  static PersonPage of(PersonId person, PeopleView view, UncoveredWorkSection left, Caller caller) {
    boolean self = caller.user().person().equals(person);
    boolean manages = view.manages();
    AppointmentFormatter formatter = new AppointmentFormatter(view);
    boolean waits = InvitedPerson.isProvisional(person);
    ContactDetails details = view.roster().contactDetails(person);
    return new PersonPage(
        formatter.name(person),
        manages && !waits ? view.roster().accounts().accountOf(person).value() : "",
        manages ? view.roster().address(person).orElse("") : "",
        manages || self ? details.telephone().orElse("") : "",
        details
            .cover()
            .filter(coverPeriod -> !coverPeriod.until().isBefore(LondonTime.dayOf(view.now())))
            .map(coverPeriod -> cover(coverPeriod, formatter))
            .orElse(""),
        (manages || self) && !waits ? PeopleUrls.contactDetails(caller, person) : "",
        manages ? formatter.pendingInvitation(person, caller).stream().toList() : List.of(),
        PeopleUrls.people(caller) + "/invited",
        UUID.randomUUID().toString(),
        manages && !self ? PeopleUrls.appoint(caller, person) : "",
        manages ? PeopleUrls.name(caller, person) : "",
        caller.inBusinessUnit() && !waits && !SandboxId.isSandbox(caller.user().partnership())
            ? PeopleUrls.accountChange(caller, person)
            : "",
        caller.inBusinessUnit() ? PeopleUrls.retention(caller, person) : "",
        self,
        left,
        List.of(
            section(
                "Current roles",
                waits ? "" : "No current roles.",
                AppointmentFormatter.Time.NOW,
                person,
                formatter,
                caller),
            section(
                waits ? "Once they accept" : "Future roles",
                "",
                AppointmentFormatter.Time.LATER,
                person,
                formatter,
                caller),
            section(
                "Past roles", "", AppointmentFormatter.Time.EARLIER, person, formatter, caller)));
  }

  private static String cover(CoverPeriod coverPeriod, AppointmentFormatter formatter) {
    return formatter.name(coverPeriod.by())
        + " covers for them from "
        + LondonTime.format(coverPeriod.from())
        + " until "
        + LondonTime.format(coverPeriod.until())
        + ".";
  }

  private static Section section(
      String title,
      String none,
      AppointmentFormatter.Time time,
      PersonId person,
      AppointmentFormatter formatter,
      Caller caller) {
    List<Row> rows = new ArrayList<>();
    for (AppointmentStatus status : formatter.of(person)) {
      if (formatter.of(status.appointment()) == time) {
        rows.add(row(status, time, formatter, caller));
      }
    }
    return new Section(title, none, rows);
  }

  private static Row row(
      AppointmentStatus status,
      AppointmentFormatter.Time time,
      AppointmentFormatter formatter,
      Caller caller) {
    boolean may = formatter.view().manages();
    return new Row(
        PeoplePage.span(status, formatter),
        status.ended().map(e -> PartnershipEntryFormatter.endReasonText(e.because())).orElse(""),
        may && time == AppointmentFormatter.Time.NOW ? PeopleUrls.end(caller, status.id()) : "",
        may ? PeopleUrls.withdraw(caller, status.sequence()) : "");
  }
}
