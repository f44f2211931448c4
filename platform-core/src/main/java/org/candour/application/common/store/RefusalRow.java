package org.candour.application.common.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * A refused command: the user, the operation and the rules that refused it. Contains no submitted
 * values.
 *
 * @param operation the stored name of the command
 * @param about the case id, or the body and meeting separated by a slash, if the user had access to
 *     it; in refusals that predate the hash chain, whatever was requested
 * @param stale whether it failed the optimistic locking check
 */
public record RefusalRow(
    PersonId person,
    Instant at,
    String operation,
    Optional<String> about,
    List<String> ruleIds,
    boolean stale) {

  public RefusalRow {
    ruleIds = List.copyOf(ruleIds);
  }
}
