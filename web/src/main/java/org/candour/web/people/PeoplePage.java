package org.candour.web.people;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.text.NameComparator;
import org.candour.web.common.Link;

/**
 * View model of a partnership's people, split into those with a current appointment and the rest.
 *
 * @param left the due work that has no one to do it
 * @param add the URL for inviting a person; empty if the user may not
 * @param invitationsUrl the URL for resending and withdrawing invitations
 * @param accounts accounts that are waiting for confirmation
 * @param invited the pending invitations
 * @param tried the people whose used invitation link was recently tried by another account
 */
public record PeoplePage(
    List<Link> tabs,
    String add,
    String importUrl,
    UncoveredWorkSection left,
    List<Row> holding,
    List<Row> others,
    String invitationsUrl,
    List<AccountRequestCard> accounts,
    List<PendingInvitationRow> invited,
    List<LinkReuse> tried) {
  /** How long an attempt to reuse an invitation link is reported. */
  private static final Duration LINK_REUSE_WINDOW = Duration.ofDays(30);

  /** An attempt by another account to use this person's link after it was used. */
  public record LinkReuse(Link person, String when) {}

  /** One person and their appointments. */
  public record Row(
      String name, String href, List<Span> now, List<Span> later, List<Span> earlier) {}

  /** One appointment. */
  public record Span(String role, String agency, String period) {}

  static PeoplePage of(PeopleView view, UncoveredWorkSection left, Caller caller) {
    List<Row> all =
        view.roster().people().stream()
            .filter(person -> !InvitedPerson.isProvisional(person))
            .map(person -> row(person, new AppointmentFormatter(view), caller))
            .sorted(Comparator.comparing(Row::name, NameComparator.UK))
            .toList();
    return new PeoplePage(
        PeopleUrls.tabs(caller, view, ""),
        view.manages() ? PeopleUrls.people(caller) + "/invite" : "",
        PeopleUrls.people(caller) + "/import",
        left,
        all.stream().filter(r -> !r.now().isEmpty()).toList(),
        all.stream().filter(r -> r.now().isEmpty()).toList(),
        PeopleUrls.people(caller) + "/invited",
        AccountRequestCard.pending(view, caller),
        invited(view, caller),
        tried(view, caller));
  }

  /** Returns the pending invitations, which only users who can invite may see. */
  private static List<PendingInvitationRow> invited(PeopleView view, Caller caller) {
    return view.manages()
        ? view.roster().people().stream()
            .flatMap(
                person -> new AppointmentFormatter(view).pendingInvitation(person, caller).stream())
            .sorted(Comparator.comparing(PendingInvitationRow::name, NameComparator.UK))
            .toList()
        : List.of();
  }

  private static List<LinkReuse> tried(PeopleView view, Caller caller) {
    return view.tried().entrySet().stream()
        .filter(attempt -> attempt.getValue().plus(LINK_REUSE_WINDOW).isAfter(view.now()))
        .map(
            attempt ->
                new LinkReuse(
                    Link.to(
                        new AppointmentFormatter(view).name(attempt.getKey()),
                        PeopleUrls.person(caller, attempt.getKey())),
                    LondonTime.format(attempt.getValue())))
        .toList();
  }

  private static Row row(PersonId person, AppointmentFormatter formatter, Caller caller) {
    return new Row(
        formatter.name(person),
        PeopleUrls.person(caller, person),
        of(person, formatter, AppointmentFormatter.Time.NOW),
        of(person, formatter, AppointmentFormatter.Time.LATER),
        of(person, formatter, AppointmentFormatter.Time.EARLIER));
  }

  private static List<Span> of(
      PersonId person, AppointmentFormatter formatter, AppointmentFormatter.Time time) {
    return formatter.of(person).stream()
        .filter(h -> formatter.of(h.appointment()) == time)
        .map(h -> span(h, formatter))
        .toList();
  }

  static Span span(AppointmentStatus status, AppointmentFormatter formatter) {
    return new Span(
        formatter.role(status), formatter.agency(status), formatter.period(status.appointment()));
  }
}
