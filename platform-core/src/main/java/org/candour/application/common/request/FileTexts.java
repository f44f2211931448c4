package org.candour.application.common.request;

import java.util.Optional;

/** Gives a transaction the text of files that have already been read. */
@FunctionalInterface
public interface FileTexts {
  FileTexts NONE = (request, file) -> Optional.empty();

  Optional<String> of(RequestContext request, String file);
}
