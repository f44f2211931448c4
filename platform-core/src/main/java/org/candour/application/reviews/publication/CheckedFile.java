package org.candour.application.reviews.publication;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.files.StoredFileService;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.document.read.inspect.InspectedText;
import org.candour.domain.tenancy.PartnershipId;

/**
 * A file that is to be published, as it was read before the transaction began.
 *
 * @param obstacles what stops it from being published, each with its remedy
 * @param asCopy how it compares with the signed-off version, if it is declared to be a copy
 */
record CheckedFile(InspectedText text, List<String> obstacles, Optional<CopyCheck> asCopy) {
  static CheckedFile read(
      StoredFileService files, PartnershipId partnership, ReleaseRow.PublicFile file) {
    return new CheckedFile(
        files.inspect(partnership, file.id(), file.mediaType(), file.length()),
        files.forPublic(partnership).obstacles(file),
        Optional.empty());
  }

  CheckedFile comparedAs(CopyCheck check) {
    return new CheckedFile(text, obstacles, Optional.of(check));
  }
}
