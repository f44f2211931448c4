package org.candour.web.meetings;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.meetings.bodies.BodyPage;

/**
 * View model of a meeting.
 *
 * @param nonWorkingDay why its date is not a working day; empty if it is one
 * @param cancellationReason why it was cancelled; empty if it was not
 * @param mayChange whether the user may reschedule or cancel it
 * @param agenda the standing agenda items that the framework adds to the cases
 * @param business its ordinary business; empty if the user has no part in the body's meetings
 * @param bodyAddress the URL of its body's page
 * @param arrivals the arrivals that can be withdrawn if recorded by mistake
 * @param chair the current chair and who may take the chair
 * @param begun whether it has started, so that decisions can be recorded
 * @param today whether its day has begun, so that arrivals can be recorded
 * @param over whether its day is over, so that attendance is reported afterwards
 * @param canRecord whether the user may record the attendance and the chair
 * @param hasFiles whether the user may see its files
 * @param hasMinutes whether the user may see its minutes
 * @param businessUnit whether the user is in the business unit
 * @param declarations links to the declarations that the user has yet to make
 * @param undeclared the other attendees who have yet to make theirs
 * @param emailWarning who is not emailed about this meeting; empty if everyone is
 * @param replies the replies to invitations and the joining link
 */
public record MeetingPage(
    String body,
    String when,
    String nonWorkingDay,
    String mode,
    String address,
    String cancellationReason,
    boolean mayChange,
    boolean begun,
    boolean today,
    boolean over,
    boolean canRecord,
    boolean hasFiles,
    boolean hasMinutes,
    boolean businessUnit,
    PapersPanel papers,
    List<Link> declarations,
    List<Undeclared> undeclared,
    String emailWarning,
    RsvpPanel replies,
    List<AgendaItemPanel> items,
    List<BodyPage.Item> agenda,
    List<BusinessPanel> business,
    String bodyAddress,
    List<Person> members,
    List<Person> others,
    int othersHere,
    List<String> left,
    List<MeetingArrivals.Row> arrivals,
    ChairPanel chair,
    ErrorSummary errors) {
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

  /** Returns whether the user sees any case or item of business on the agenda. */
  public boolean hasItems() {
    return !items.isEmpty() || business.stream().anyMatch(panel -> !panel.parts().isEmpty());
  }

  /** Returns the URL of a meeting. */
  public static String address(Caller caller, String body, String meeting) {
    return Urls.of("p", caller.user().partnership().value(), "meetings", body, meeting);
  }

  static Page layout(Caller caller, MeetingView view) {
    return Page.of(
            caller,
            MenuSection.MEETINGS,
            view.status().bodyName() + ", " + view.status().startsAt().displayText())
        .withBreadcrumbs(list(caller));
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

  private static Link list(Caller caller) {
    return Link.to("Meetings", Urls.of("p", caller.user().partnership().value(), "meetings"));
  }
}
