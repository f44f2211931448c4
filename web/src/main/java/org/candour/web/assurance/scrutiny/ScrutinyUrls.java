package org.candour.web.assurance.scrutiny;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;

/** URLs and page layouts of a partnership's scrutiny pages. */
final class ScrutinyUrls {
  private ScrutinyUrls() {}

  static String reviews(Caller caller) {
    return Urls.inPartnership(caller, "scrutiny");
  }

  static String figures(Caller caller) {
    return Urls.inPartnership(caller, "spreadsheets", "figures");
  }

  static String samples(Caller caller) {
    return reviews(caller) + "/samples";
  }

  static String sample(Caller caller, long sequence) {
    return samples(caller) + Urls.of(Long.toString(sequence));
  }

  static Page page(Caller caller, String title) {
    return Page.of(caller, MenuSection.SCRUTINY, title);
  }

  static List<Link> tabs(Caller caller) {
    return List.of(
        new Link("Exceptions", reviews(caller), true),
        Link.to("Audits", WorkspaceUrls.auditList(caller)),
        Link.to("Declined referrals", Urls.inPartnership(caller, "referrals") + "?show=declined"),
        Link.to("Refused actions", Urls.inPartnership(caller, "refusals")));
  }
}
