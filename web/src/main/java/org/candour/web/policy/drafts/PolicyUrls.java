package org.candour.web.policy.drafts;

import org.candour.application.common.request.Caller;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;

/** URLs and page layouts of the draft and version pages. */
final class PolicyUrls {
  private PolicyUrls() {}

  static String policy(Caller caller) {
    return Urls.inPartnership(caller, "policy");
  }

  static String draft(Caller caller) {
    return policy(caller) + "/draft";
  }

  /** Returns the URL of the drafts that were set aside. */
  static String aside(Caller caller) {
    return draft(caller) + "/aside";
  }

  /** Returns the URL of the form for one section of the draft. */
  static String part(Caller caller, String at, String rule) {
    return draft(caller) + "/part?at=" + Urls.encode(at) + "&rule=" + Urls.encode(rule);
  }

  static String sandbox(Caller caller) {
    return Urls.inPartnership(caller, "sandbox");
  }

  static String versions(Caller caller) {
    return policy(caller) + "/versions";
  }

  static String version(Caller caller, int version) {
    return versions(caller) + "/" + version;
  }

  static String proposal(Caller caller, int version) {
    return policy(caller) + "/proposals/" + version;
  }

  static String compare(Caller caller, int from, String to) {
    return versions(caller) + "/compare?from=" + from + "&to=" + Urls.encode(to);
  }

  /** Returns the URL of the people page, where appointments are made. */
  static String people(Caller caller) {
    return Urls.inPartnership(caller, "people");
  }

  static Page page(Caller caller, String title, Link... above) {
    Link[] all = new Link[above.length + 1];
    all[0] = Link.to("Policy", policy(caller));
    System.arraycopy(above, 0, all, 1, above.length);
    return Page.of(caller, MenuSection.POLICY, title).withBreadcrumbs(all);
  }

  static Page belowDraft(Caller caller, String title) {
    return page(caller, title, Link.to("Draft", draft(caller)));
  }

  static Page belowVersions(Caller caller, String title) {
    return page(caller, title, Link.to("Versions", versions(caller)));
  }
}
