package org.candour.application.common.request;

import java.util.Optional;
import org.candour.application.common.store.files.FileText;

/** Gives a transaction the text of files that have already been read. */
@FunctionalInterface
public interface FileTexts {
  FileTexts NONE = (request, file) -> Optional.empty();

  /** Returns all the text of a file. Some of it may be hidden, so do not quote it. */
  Optional<String> of(RequestContext request, String file);

  /** Whether no words were read from a file's pages. A scan has none, though it has properties. */
  default boolean mayHoldAnything(RequestContext request, String file) {
    return FileText.parse(of(request, file).orElse("")).onPages().isBlank();
  }
}
