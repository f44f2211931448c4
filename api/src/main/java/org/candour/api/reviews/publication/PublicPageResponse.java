package org.candour.api.reviews.publication;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.publication.PublicPageService;

/** Whether a partnership's public page is on, and everything that it has released. */
public record PublicPageResponse(boolean on, List<PublicReleaseResponse> releases)
    implements JsonResponse {
  static PublicPageResponse of(PublicPageService.Settings settings) {
    return new PublicPageResponse(
        settings.turnedOn().isPresent(),
        settings.releases().stream()
            .map(listed -> PublicReleaseResponse.of(listed.release(), listed.reference()))
            .toList());
  }
}
