package org.candour.web.meetings;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.form.Option;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.meetings.business.ItemPage;
import org.candour.web.meetings.decision.DecisionPage;

/**
 * View model of the one page on which a meeting is prepared and run.
 *
 * @param action where its form is sent: the page with the same item open
 * @param notice confirms a save that leaves other input still to be recorded; usually empty
 * @param attendance the table; none before the day, or if the user does not record it
 * @param mayWithdraw those whose interest in the open item the user may record
 */
public record MeetingPage(
    String body,
    String address,
    String action,
    String notice,
    Schedule schedule,
    Preparation preparation,
    List<AttendanceTable> attendance,
    QuorumCard quorum,
    List<Option> mayWithdraw,
    Agenda agenda,
    OpenItem open,
    List<Link> links,
    List<Link> more) {

  /**
   * When and how the meeting is held.
   *
   * @param cancellationReason why it was cancelled; empty if it was not
   * @param begun whether it has started, so that decisions can be recorded
   * @param today whether its day has begun, so that arrivals can be recorded
   */
  public record Schedule(
      String when, String where, String cancellationReason, boolean begun, boolean today) {}

  /**
   * What is done before the meeting.
   *
   * @param declarations links to the declarations that the user has yet to make
   * @param undeclared the other attendees who have yet to make theirs
   * @param emailWarning who is not emailed about this meeting; empty if everyone is
   */
  public record Preparation(
      PapersPanel papers,
      List<Link> declarations,
      List<Undeclared> undeclared,
      String emailWarning,
      RsvpPanel replies) {}

  /**
   * An attendee who has yet to declare their interests in a case.
   *
   * @param recordUrl where the business unit records their declaration; empty for other users
   */
  public record Undeclared(String name, String reference, String recordUrl) {}

  /**
   * What the meeting takes.
   *
   * @param hidden the number of items that the user cannot see
   * @param standing the framework's standing items, for a user who does not see ordinary business
   * @param addUrl where to add an item; empty if the user may not
   */
  public record Agenda(
      List<AgendaEntry> entries,
      List<AgendaEntry> removed,
      int hidden,
      List<String> standing,
      String addUrl) {}

  /** The open item. Each list has at most one element, and all are empty if there is no item. */
  public record OpenItem(
      List<AgendaEntry> entry,
      List<CaseItemPanel> inCase,
      List<DecisionPage> decision,
      List<ItemPage> business) {
    public boolean is(AgendaEntry other) {
      return entry.contains(other);
    }
  }

  /** Names a meeting by its body and its start. */
  public static String title(MeetingView view) {
    return view.status().bodyName() + ", " + view.status().startsAt().displayText();
  }

  public static String address(MeetingView view) {
    return address(view.caller(), view.status().body(), view.status().meeting());
  }

  /** Returns the URL of a meeting. */
  public static String address(Caller caller, String body, String meeting) {
    return Urls.of("p", caller.user().partnership().value(), "meetings", body, meeting);
  }

  /** Redirects from a URL whose page is now part of another. The query can restore a form. */
  public static Response redirectKeepingQuery(String address, UriInfo asked) {
    return Response.seeOther(
            UriBuilder.fromPath(address).replaceQuery(asked.getRequestUri().getRawQuery()).build())
        .build();
  }

  static Page layout(Caller caller, MeetingView view) {
    return Page.of(caller, MenuSection.MEETINGS, title(view)).withBreadcrumbs(list(caller));
  }

  /** Returns the layout of a subpage of a meeting. */
  public static Page subpage(Caller caller, MeetingView view, String title) {
    String own = address(caller, view.status().body(), view.status().meeting());
    return subpage(caller, Link.to(view.status().bodyName(), own), title);
  }

  /** Returns the layout of a subpage of the linked meeting. */
  public static Page subpage(Caller caller, Link meeting, String title) {
    return Page.of(caller, MenuSection.MEETINGS, title).withBreadcrumbs(list(caller), meeting);
  }

  static Link list(Caller caller) {
    return Link.to("Meetings", Urls.of("p", caller.user().partnership().value(), "meetings"));
  }
}
