package org.candour.web.meetings;

import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;

/** The name, URL and layout of a meeting's page, for it and the pages below it. */
public final class MeetingPage {
  private MeetingPage() {}

  /** Names a meeting by its body and its start. */
  public static String title(MeetingView view) {
    return view.status().bodyName() + ", " + view.status().startsAt().displayText();
  }

  public static String address(MeetingView view) {
    return address(view.caller(), view.status().body(), view.status().meeting());
  }

  /** Returns the URL of a meeting. */
  public static String address(Caller caller, String body, String meeting) {
    return Urls.inPartnership(caller, "meetings", body, meeting);
  }

  /** Returns the URL of a meeting's page with this item of ordinary business open. */
  public static String businessUrl(Caller caller, String body, String meeting, String item) {
    return address(caller, body, meeting) + Urls.of("business", item);
  }

  public static Page layout(Caller caller, MeetingView view) {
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
    return Link.to("Meetings", Urls.inPartnership(caller, "meetings"));
  }
}
