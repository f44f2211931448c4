package org.candour.web.meetings;

import java.util.List;
import org.candour.casework.meetings.MeetingView;
import org.candour.casework.request.Caller;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.Question.Pick;
import org.candour.web.meetings.bodies.BodyPage;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;

/**
 * A meeting as its page shows it.
 *
 * @param closed why nobody works on its day; empty where it is a working day
 * @param calledOff why it is not held; empty where it is
 * @param mayChange whether whoever looks may move it or call it off
 * @param agenda what the framework puts on its agenda, beside the cases
 * @param bodyAddress the page of its body
 * @param arrivals what may be taken back if it was recorded by mistake
 * @param chair who is in the chair and who may take it
 * @param begun whether it has begun, so that something can be decided
 * @param today whether its day has come, so that people can have come
 * @param held whether its day has come to an end, so that attendance is typed up afterwards
 * @param hasFiles whether its files are for whoever looks
 * @param hasMinutes whether its minutes are
 * @param runs whether they are of the business unit
 * @param coming who comes to it, and how people join it
 */
public record MeetingPage(
    String body,
    String when,
    String closed,
    String mode,
    String address,
    String calledOff,
    boolean mayChange,
    boolean begun,
    boolean today,
    boolean held,
    boolean hasFiles,
    boolean hasMinutes,
    boolean runs,
    ComingPanel coming,
    List<ItemPanel> items,
    List<BodyPage.Item> agenda,
    String bodyAddress,
    List<Person> members,
    List<Person> others,
    int othersHere,
    List<String> left,
    List<Arrivals.Row> arrivals,
    ChairPanel chair,
    ErrorSummary wrong) {
  /**
   * Somebody who may attend.
   *
   * @param where room, online or away
   * @param classes in what class they may be recorded
   */
  public record Person(
      String id, String name, String capacity, String seats, String where, List<Pick> classes) {}

  /** The address of a meeting. */
  public static String address(Caller caller, String body, String meeting) {
    return Addresses.of("p", caller.who().partnership().value(), "meetings", body, meeting);
  }

  static Page frame(Caller caller, MeetingView view) {
    return Page.of(
            caller,
            MenuSection.MEETINGS,
            view.standing().bodyName() + ", " + view.standing().startsAt().words())
        .under(list(caller));
  }

  /** The frame of a page below the page of a meeting. */
  public static Page below(Caller caller, MeetingView view, String title) {
    String own = address(caller, view.standing().body(), view.standing().meeting());
    return below(caller, Link.to(view.standing().bodyName(), own), title);
  }

  /** The same below a meeting that this leads to. */
  public static Page below(Caller caller, Link meeting, String title) {
    return Page.of(caller, MenuSection.MEETINGS, title).under(list(caller), meeting);
  }

  private static Link list(Caller caller) {
    return Link.to("Meetings", Addresses.of("p", caller.who().partnership().value(), "meetings"));
  }
}
