package org.candour.application.common.imports;

import java.util.List;
import org.candour.application.common.crypto.IssuedInvitationLink;

/**
 * The result of confirming an import.
 *
 * @param saved false if the preview has problems or takes no rows
 * @param links the invitation links to pass on, if the service sends no email
 */
public record ImportResult(
    ImportPreview<?> preview, boolean saved, List<IssuedInvitationLink> links) {
  public ImportResult {
    links = List.copyOf(links);
  }

  public static ImportResult unsaved(ImportPreview<?> preview) {
    return new ImportResult(preview, false, List.of());
  }
}
