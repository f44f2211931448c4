package org.candour.web.common;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;

/**
 * Builds the main menu for a user's role. Sections that a role rarely needs are linked from the
 * home page and the account page instead.
 *
 * @param base the URL of the partnership
 * @param current the section of the page being shown
 */
record Menu(String base, MenuSection current) {
  /** Someone who audits decisions under another role, such as a chair, also gets those pages. */
  List<Link> links(Caller caller) {
    return caller.scrutinises() && !caller.scrutineer()
        ? Stream.concat(
                linksForRole(caller).stream(),
                Stream.of(new Link("Scrutiny", "/scrutiny/home", current == MenuSection.SCRUTINY)))
            .toList()
        : linksForRole(caller);
  }

  private List<Link> linksForRole(Caller caller) {
    Link home = link("Home", MenuSection.WORK);
    Link overview = link("Overview", MenuSection.OVERVIEW);
    Link cases = link("Cases", MenuSection.CASES);
    Link meetings = link("Meetings", MenuSection.MEETINGS);
    Link actions = link("Actions", MenuSection.ACTIONS);
    Link business = link("Business", MenuSection.BUSINESS);
    Link learning = link("Learning", MenuSection.LEARNING);
    Link policy = link("Policy", MenuSection.POLICY);
    return switch (caller.role()) {
      case BUSINESS_UNIT ->
          List.of(
              home,
              overview,
              cases,
              meetings,
              business,
              actions,
              learning,
              link("People", MenuSection.PEOPLE),
              policy);
      case SCRUTINEER ->
          List.of(
              home,
              link("Scrutiny", MenuSection.SCRUTINY),
              Link.to("Compare", "/scrutiny"),
              cases,
              meetings,
              business,
              actions,
              learning,
              policy);
      case CHAIR ->
          List.of(
              home,
              overview,
              link("Approvals", MenuSection.APPROVALS),
              cases,
              meetings,
              business,
              actions,
              learning);
      case MEMBER -> List.of(home, meetings, cases, business, actions, learning);
      case REVIEWER -> List.of(link("Your reviews", MenuSection.WORK), meetings);
      case AGENCY_CONTACT -> List.of(link("Requests", MenuSection.WORK), actions, learning);
    };
  }

  private Link link(String text, MenuSection section) {
    return new Link(text, base + section.path(), section == current);
  }
}
