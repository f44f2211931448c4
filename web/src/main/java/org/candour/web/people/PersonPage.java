package org.candour.web.people;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.body.appointment.AwayPeriod;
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
 * @param cover a sentence saying when they are away and who covers for them
 * @param invited their invitation, while it is pending
 * @param self whether this is the current user
 * @param left the work left uncovered by an appointment of theirs that has just been ended
 */
public record PersonPage(
    String name,
    String signIn,
    String address,
    String telephone,
    String cover,
    List<PendingInvitationRow> invited,
    Actions actions,
    boolean self,
    UncoveredWorkSection left,
    List<Section> sections) {
  /** The URLs of what can be done about the person. One that the reader cannot use is empty. */
  public record Actions(
      String contactDetails,
      String invitations,
      String appoint,
      String rename,
      String changeAccount,
      String endSessions,
      String retention) {}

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
    boolean isInvitee = InvitedPerson.isProvisional(person);
    ContactDetails details = view.roster().contactDetails(person);
    boolean editsContactDetails = view.canEditContactDetails(caller, person);
    Actions actions =
        new Actions(
            editsContactDetails && !isInvitee ? PeopleUrls.contactDetails(caller, person) : "",
            PeopleUrls.people(caller) + "/invited",
            manages && !self ? PeopleUrls.appoint(caller, person) : "",
            manages ? PeopleUrls.name(caller, person) : "",
            view.canChangeAccount(caller, person) ? PeopleUrls.accountChange(caller, person) : "",
            view.canEndSessions(caller, person) ? PeopleUrls.sessions(caller, person) : "",
            caller.canErase() ? PeopleUrls.retention(caller, person) : "");
    return new PersonPage(
        formatter.name(person),
        manages && !isInvitee ? view.roster().accounts().accountOf(person).value() : "",
        manages ? view.roster().address(person).orElse("") : "",
        editsContactDetails ? details.telephone().orElse("") : "",
        details
            .away()
            .filter(away -> !away.until().isBefore(LondonTime.dayOf(view.now())))
            .map(away -> cover(away, formatter))
            .orElse(""),
        manages ? formatter.pendingInvitation(person, caller).stream().toList() : List.of(),
        actions,
        self,
        left,
        List.of(
            section(
                "Current roles",
                isInvitee ? "" : "No current roles.",
                AppointmentFormatter.Time.NOW,
                person,
                formatter,
                caller),
            section(
                isInvitee ? "Once they accept" : "Future roles",
                "",
                AppointmentFormatter.Time.LATER,
                person,
                formatter,
                caller),
            section(
                "Past roles", "", AppointmentFormatter.Time.EARLIER, person, formatter, caller)));
  }

  private static String cover(AwayPeriod away, AppointmentFormatter formatter) {
    return away.by().map(by -> formatter.name(by) + " covers for them").orElse("Away with no cover")
        + " from "
        + LondonTime.format(away.from())
        + " until "
        + LondonTime.format(away.until())
        + ".";
  }

  private static Section section(
      String title,
      String none,
      AppointmentFormatter.Time time,
      PersonId person,
      AppointmentFormatter formatter,
      Caller caller) {
    List<Row> rows =
        formatter.of(person).stream()
            .filter(status -> formatter.of(status.appointment()) == time)
            .map(status -> row(status, time, formatter, caller))
            .toList();
    return new Section(title, none, rows);
  }

  private static Row row(
      AppointmentStatus status,
      AppointmentFormatter.Time time,
      AppointmentFormatter formatter,
      Caller caller) {
    boolean manages = formatter.view().manages();
    return new Row(
        PeoplePage.span(status, formatter),
        status.ended().map(e -> PartnershipEntryFormatter.endReasonText(e.because())).orElse(""),
        manages && time == AppointmentFormatter.Time.NOW ? PeopleUrls.end(caller, status.id()) : "",
        manages ? PeopleUrls.withdraw(caller, status.sequence()) : "");
  }
}
