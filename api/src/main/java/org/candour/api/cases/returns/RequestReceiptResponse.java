package org.candour.api.cases.returns;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.people.PeopleResponse;
import org.candour.application.cases.returns.RequestReceipt;
import org.candour.application.people.organisations.OrganisationContact;

/**
 * What a request or a chase did.
 *
 * @param repeated whether the idempotency key was used before, so that nothing was done again
 */
public record RequestReceiptResponse(
    boolean repeated,
    boolean emailsSent,
    boolean waiting,
    Optional<LocalDate> dueBy,
    List<DeliveryResponse> agencies,
    List<LinkResponse> links)
    implements JsonResponse {

  /** What was sent to one agency. */
  public record DeliveryResponse(
      String agency,
      String name,
      boolean reached,
      List<String> emailed,
      List<String> invited,
      Optional<String> mailbox,
      List<OrganisationContact> contacts,
      boolean inviteeNeedsAccess) {}

  /** An invitation link for the caller to pass on to the named person. */
  public record LinkResponse(String name, PeopleResponse.InvitationLinkResponse link) {}

  static RequestReceiptResponse of(Optional<RequestReceipt> result) {
    if (result.isEmpty()) {
      return new RequestReceiptResponse(true, false, false, Optional.empty(), List.of(), List.of());
    }
    RequestReceipt receipt = result.get();
    List<LinkResponse> links =
        receipt.links().stream()
            .map(
                link ->
                    new LinkResponse(link.name(), PeopleResponse.InvitationLinkResponse.of(link)))
            .toList();
    return new RequestReceiptResponse(
        false,
        receipt.emailsSent(),
        receipt.waiting(),
        receipt.dueBy(),
        receipt.deliveries().stream().map(RequestReceiptResponse::toResponse).toList(),
        links);
  }

  private static DeliveryResponse toResponse(RequestReceipt.Delivery delivery) {
    return new DeliveryResponse(
        delivery.agency(),
        delivery.name(),
        delivery.reached(),
        delivery.emailed(),
        delivery.invited(),
        delivery.mailbox(),
        Stream.concat(
                delivery.respondents().people().stream(),
                delivery.respondents().invitees().stream())
            .toList(),
        delivery.inviteeNeedsAccess());
  }
}
