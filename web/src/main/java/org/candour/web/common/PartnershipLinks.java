package org.candour.web.common;

import java.util.List;
import org.candour.application.common.request.Caller;

/** Links to the partnership's pages that a user can use but that their menu omits. */
public final class PartnershipLinks {
  private PartnershipLinks() {}

  /** Returns the links for the user's role. */
  public static List<Link> outsideMenu(Caller caller) {
    String base = Urls.of("p", caller.user().partnership().value());
    Link calendar = Link.to("Non-working days", base + "/calendar");
    Link people = Link.to("People", base + "/people");
    Link history = Link.to("Imported history", base + "/history");
    return switch (caller.role()) {
      case BUSINESS_UNIT ->
          List.of(
              Link.to("Scrutiny", base + "/scrutiny"),
              Link.to("Subject access", base + "/subject-access"),
              Link.to("Publications", base + "/publications"),
              Link.to("Retention and legal holds", base + "/retention"),
              history,
              Link.to("Recurring tasks", base + "/duties"),
              calendar,
              Link.to("Integrations", base + "/callbacks"));
      case SCRUTINEER -> List.of(people, history, calendar);
      case CHAIR, MEMBER -> List.of(people, Link.to("Policy", base + "/policy"), calendar);
      case REVIEWER ->
          List.of(Link.to("Policy", base + "/policy"), Link.to("Your cases", base + "/cases"));
      case AGENCY_CONTACT ->
          List.of(Link.to("Refer a case", base + "/refer"), Link.to("Your cases", base + "/cases"));
    };
  }
}
