package org.candour.api.cases.links;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.links.CaseLinkService;
import org.candour.domain.journal.CaseLinkEvent;

/** The linked cases that the client may know of, oldest link first. */
public record CaseLinksResponse(List<LinkResponse> links) implements JsonResponse {

  /** One linked case. */
  public record LinkResponse(
      String reference, CaseLinkEvent.Relation reason, boolean openedByMistake) {}

  static CaseLinksResponse of(CaseLinkService.Links links) {
    return new CaseLinksResponse(
        links.cases().stream()
            .map(
                linked ->
                    new LinkResponse(linked.reference(), linked.reason(), linked.openedByMistake()))
            .toList());
  }
}
