package org.candour.api.reviews.reports;

import java.util.Base64;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.store.reports.LetterheadRow;

/** A partnership's letterhead. The logo is a PNG image in Base64. */
public record LetterheadResponse(
    String address, String telephone, String email, Optional<String> logo) implements JsonResponse {

  static LetterheadResponse of(LetterheadRow row) {
    return new LetterheadResponse(
        row.address(),
        row.telephone(),
        row.email(),
        row.hasLogo()
            ? Optional.of(Base64.getEncoder().encodeToString(row.logo().array()))
            : Optional.empty());
  }
}
