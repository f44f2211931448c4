package org.candour.application.common.store;

import java.util.Optional;

/**
 * Criteria for listing cases. An empty criterion is not applied. The reference is matched by
 * prefix.
 */
public record CaseFilter(
    Optional<String> status, Optional<String> kind, Optional<String> referenceStart) {

  public static CaseFilter all() {
    return new CaseFilter(Optional.empty(), Optional.empty(), Optional.empty());
  }

  public static CaseFilter status(String status) {
    return new CaseFilter(Optional.of(status), Optional.empty(), Optional.empty());
  }
}
