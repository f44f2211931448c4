package org.candour.web.meetings;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.meetings.bodies.BodyPage;

/**
 * View model of a meeting.
 *
 * @param bodyAddress the URL of its body's page
 * @param declarations links to the declarations that the user has yet to make
 * @param emailWarning who is not emailed about this meeting; empty if everyone is
 * @param replies the replies to invitations and the joining link
 * @param chair the current chair and who may take the chair
 */
public record MeetingPage(
    String body,
    String address,
    String bodyAddress,
    Schedule schedule,
    Access access,
    PapersPanel papers,
    List<Link> declarations,
    String emailWarning,
    RsvpPanel replies,
    Agenda agenda,
    Attendance attendance,
    ChairPanel chair) {

  /**
   * When and how the meeting is held.
   *
   * @param nonWorkingDay why its date is not a working day; empty if it is one
   * @param cancellationReason why it was cancelled; empty if it was not
   * @param begun whether it has started, so that decisions can be recorded
   * @param today whether its day has begun, so that arrivals can be recorded
   * @param over whether its day is over, so that attendance is reported afterwards
   */
  public record Schedule(
      String when,
      String nonWorkingDay,
      boolean remote,
      String cancellationReason,
      boolean begun,
      boolean today,
      boolean over) {}

  /**
   * What the page offers to the user.
   *
   * @param canChange whether they may reschedule or cancel the meeting
   * @param canRecord whether they may record the attendance and the chair
   */
  public record Access(
      boolean canChange,
      boolean canRecord,
      boolean canSeeFiles,
      boolean canSeeMinutes,
      boolean canManageMeetings) {}

  /**
   * What the meeting takes.
   *
   * @param standing the items that the framework adds to the cases
   * @param business its ordinary business; empty if the user has no part in the body's meetings
   */
  public record Agenda(
      List<AgendaItemPanel> cases, List<BodyPage.Item> standing, List<BusinessPanel> business) {
    /** Returns whether the user sees any case or item of business. */
    public boolean hasItems() {
      return !cases.isEmpty() || business.stream().anyMatch(panel -> !panel.parts().isEmpty());
    }
  }

  /**
   * Who attends.
   *
   * @param arrivals the arrivals that can be withdrawn if recorded by mistake
   * @param undeclared the other attendees who have yet to make their declarations
   */
  public record Attendance(
      List<Person> members,
      List<Person> others,
      List<String> left,
      List<MeetingArrivals.Row> arrivals,
      List<Undeclared> undeclared) {
    public boolean hasOthersPresent() {
      return others.stream().anyMatch(person -> !person.where().equals(AttendanceForm.AWAY));
    }
  }

  /**
   * A person who may attend.
   *
   * @param where room, online or away
   * @param classes the attendance classes available to them
   */
  public record Person(
      String id, String name, String capacity, String seats, String where, List<Pick> classes) {}

  /**
   * An attendee who has yet to declare their interests in a case.
   *
   * @param recordUrl where the business unit records their declaration; empty for other users
   */
  public record Undeclared(String name, String reference, String recordUrl) {}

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
