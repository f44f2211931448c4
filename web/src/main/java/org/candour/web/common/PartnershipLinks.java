package org.candour.web.common;

import java.util.List;
import org.candour.application.common.request.Caller;

/** Links to the partnership's pages that a user can use but that their menu omits. */
public final class PartnershipLinks {
  private PartnershipLinks() {}

  /** Returns the links for the user's role. The business unit's menu leads to everything. */
  public static List<Link> outsideMenu(Caller caller) {
    String base = Urls.inPartnership(caller);
    Link settings = Link.to("People and policy", base + MenuSection.SETTINGS.path());
    Link cases = Link.to("Your cases", base + "/cases");
    Link refer = Link.to("Refer a case", base + "/refer");
    return switch (caller.role()) {
      case BUSINESS_UNIT -> List.of();
      case SCRUTINEER ->
          List.of(
              Link.to("Cases", base + "/cases"),
              Link.to("Exceptions", base + "/scrutiny"),
              Link.to("Meetings", base + "/meetings"),
              Link.to("Business", base + "/business"),
              Link.to("Actions", base + "/actions"),
              Link.to("Learning", base + "/learning"),
              settings);
      case CHAIR, MEMBER -> List.of(settings);
      case REVIEWER -> List.of(Link.to("Policy", base + "/policy"), cases);
      case AGENCY_CONTACT ->
          caller.framework().assuranceTypes().isEmpty()
              ? List.of(refer, cases)
              : List.of(refer, cases, Link.to("Start an audit or course", base + "/add-business"));
    };
  }
}
