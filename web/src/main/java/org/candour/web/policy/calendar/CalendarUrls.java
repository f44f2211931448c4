package org.candour.web.policy.calendar;

import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureView;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;

/** URLs, page layouts and date formatting for the closed-day pages. */
final class CalendarUrls {
  static final String TITLE = "Non-working days";

  private CalendarUrls() {}

  static String all(Caller caller) {
    return Urls.inPartnership(caller, "calendar");
  }

  static String close(Caller caller) {
    return all(caller) + "/close";
  }

  static String closure(Caller caller, long sequence) {
    return all(caller) + Urls.of(Long.toString(sequence));
  }

  /** Returns the URL for appointing a second approver, or empty if there already is one. */
  static String appointApproverUrl(ClosureView view, Caller caller) {
    return view.alone() ? Urls.inPartnership(caller, "people") : "";
  }

  static Page page(Caller caller, String title) {
    return Page.of(caller, MenuSection.SETTINGS, title);
  }

  static Page below(Caller caller, String title) {
    return page(caller, title).withBreadcrumbs(Link.to(TITLE, all(caller)));
  }
}
