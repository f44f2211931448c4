package org.candour.web.people;

import java.util.ArrayList;
import java.util.List;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.tenancy.PersonId;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;

/** URLs and page layouts of the people pages. */
final class PeopleAddress {
  /** The path, below the people page, of the access log for data outside any case. */
  static final String READ = "/readings";

  private PeopleAddress() {}

  static String people(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "people");
  }

  /**
   * Returns a person's URL. The id is a query parameter, because a sign-in identifier may contain
   * any character.
   */
  static String person(Caller caller, PersonId person) {
    return people(caller) + "/person?who=" + Addresses.encoded(person.value());
  }

  static String appoint(Caller caller, PersonId person) {
    return people(caller) + "/appoint?who=" + Addresses.encoded(person.value());
  }

  static String name(Caller caller, PersonId person) {
    return people(caller) + "/name?who=" + Addresses.encoded(person.value());
  }

  static String reach(Caller caller, PersonId person) {
    return people(caller) + "/reach?who=" + Addresses.encoded(person.value());
  }

  static String retention(Caller caller, PersonId person) {
    return people(caller) + "/retention?who=" + Addresses.encoded(person.value());
  }

  static String end(Caller caller, String appointment) {
    return people(caller) + Addresses.of("end", appointment);
  }

  static String withdraw(Caller caller, long place) {
    return people(caller) + Addresses.of("withdraw", Long.toString(place));
  }

  static String erase(Caller caller, long place) {
    return people(caller) + Addresses.of("erase", Long.toString(place));
  }

  static Page page(Caller caller, String title) {
    return Page.of(caller, MenuSection.PEOPLE, title);
  }

  static Page below(Caller caller, String title) {
    return page(caller, title).under(Link.to("People", people(caller)));
  }

  /** Returns the tabs, with the given one active. */
  static List<Link> tabs(Caller caller, PeopleView view, String open) {
    List<Link> tabs = new ArrayList<>();
    tabs.add(tab(caller, "People", "", open));
    tabs.add(tab(caller, "Seats", "/seats", open));
    tabs.add(
        Link.to("Closed days", Addresses.of("p", caller.who().partnership().value(), "calendar")));
    if (view.audits()) {
      tabs.add(tab(caller, "History", "/history", open));
    }
    if (caller.seesReadings()) {
      tabs.add(tab(caller, "Who has read", READ, open));
      tabs.add(
          Link.to(
              "What was refused",
              Addresses.of("p", caller.who().partnership().value(), "refusals")));
    }
    return tabs;
  }

  private static Link tab(Caller caller, String text, String path, String open) {
    return new Link(text, people(caller) + path, path.equals(open));
  }
}
