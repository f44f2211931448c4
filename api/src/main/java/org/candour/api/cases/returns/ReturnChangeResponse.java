package org.candour.api.cases.returns;

import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.people.PeopleResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.engine.assessment.AgencyReturn;

/**
 * A return after a change.
 *
 * @param contact the contact whom the change named, if it named one
 */
public record ReturnChangeResponse(
    Optional<AgencyReturnResponse> current, Optional<NamedContactResponse> contact)
    implements JsonResponse {

  /** An agency's new contact, with the invitation link if the caller has to pass it on. */
  public record NamedContactResponse(
      String name,
      boolean invited,
      boolean emailed,
      Optional<PeopleResponse.InvitationLinkResponse> link) {}

  static ReturnChangeResponse of(
      CaseView view, ReturnLocator at, Optional<ReturnRequestService.NamedContact> named) {
    return new ReturnChangeResponse(
        AgencyReturn.find(view.assessment(), at.review(), at.step(), at.agency())
            .map(found -> AgencyReturnResponse.of(view, found)),
        named.map(
            contact ->
                new NamedContactResponse(
                    contact.name(),
                    contact.invited(),
                    contact.emailed(),
                    contact.link().map(PeopleResponse.InvitationLinkResponse::of))));
  }
}
