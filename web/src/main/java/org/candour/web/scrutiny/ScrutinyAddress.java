package org.candour.web.scrutiny;

import java.util.List;
import org.candour.casework.request.Caller;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;

/** URLs and page layouts of a partnership's scrutiny pages. */
final class ScrutinyAddress {
  private ScrutinyAddress() {}

  static String reviews(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "scrutiny");
  }

  static String figures(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "spreadsheets", "figures");
  }

  static String samples(Caller caller) {
    return reviews(caller) + "/samples";
  }

  static String sample(Caller caller, long place) {
    return samples(caller) + Addresses.of(Long.toString(place));
  }

  static String aCase(Caller caller, String reference) {
    return Addresses.of("p", caller.who().partnership().value(), "cases", reference);
  }

  static Page page(Caller caller, String title) {
    return Page.of(caller, MenuSection.SCRUTINY, title);
  }

  /** Returns the tabs, with the given one active. */
  static List<Link> tabs(Caller caller, String open) {
    return List.of(
        new Link("Reviews", reviews(caller), open.equals(reviews(caller))),
        new Link("Samples for audits", samples(caller), open.equals(samples(caller))),
        Link.to(
            "What was refused", Addresses.of("p", caller.who().partnership().value(), "refusals")));
  }
}
