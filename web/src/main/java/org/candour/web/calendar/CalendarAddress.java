package org.candour.web.calendar;

import java.time.LocalDate;
import org.candour.casework.closure.ClosureView;
import org.candour.casework.request.Caller;
import org.candour.time.Civil;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;

/** URLs, page layouts and date formatting for the closed-day pages. */
final class CalendarAddress {
  static final String TITLE = "Closed days";

  private CalendarAddress() {}

  static String all(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "calendar");
  }

  static String close(Caller caller) {
    return all(caller) + "/close";
  }

  static String one(Caller caller, long place) {
    return all(caller) + Addresses.of(Long.toString(place));
  }

  /** Returns the URL for appointing a second approver, or empty if there already is one. */
  static String appointing(ClosureView view, Caller caller) {
    return view.alone() ? Addresses.of("p", caller.who().partnership().value(), "people") : "";
  }

  static Page page(Caller caller, String title) {
    return Page.of(caller, MenuSection.WORK, title);
  }

  static Page below(Caller caller, String title) {
    return page(caller, title).under(Link.to(TITLE, all(caller)));
  }

  /** Formats a day, such as 24 December 2026, or a range of days. */
  static String days(LocalDate from, LocalDate until) {
    return from.equals(until) ? Civil.words(from) : Civil.words(from) + " to " + Civil.words(until);
  }
}
