package org.candour.application.common.imports;

import java.util.Optional;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.document.read.table.TableFile;

/**
 * An import that a user is allowed to make. Confirming twice adds nothing, because targets leave
 * out the rows they already have.
 *
 * <p>To import something new, implement this and {@link ImportTarget}, as {@code DirectoryImport}
 * and {@code DirectoryTarget} do. {@code ImportFlow} and {@code ImportRequest} then supply the
 * pages and the endpoint.
 */
public interface TableImport {
  TenantUser user();

  ImportPreview<?> preview(TableFile file, ImportChoices choices);

  /** Saves the rows that the preview takes, and remembers the choices. */
  Outcome<ImportResult> confirm(TableFile file, ImportChoices choices);

  /** The same for an import that shares text, with any reason for confirming its matches. */
  default Outcome<ImportResult> confirm(
      TableFile file, ImportChoices choices, Optional<String> matchReason) {
    return confirm(file, choices);
  }

  /** Returns the choices with which a page first previews a file. */
  default ImportChoices suggestedChoices(TableFile file) {
    return ImportChoices.NONE;
  }
}
