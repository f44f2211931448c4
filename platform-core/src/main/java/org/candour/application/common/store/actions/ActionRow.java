package org.candour.application.common.store.actions;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionStatus.State;

/**
 * A row in the actions projection. The action's text is not stored here; it is read from the case.
 *
 * @param type the type of review that it came from
 * @param by the date after which it is overdue, which a late postponement does not move
 * @param source empty if it was not read, an earlier release wrote the row, it has too many
 *     entries, or a protection covers one of them
 */
public record ActionRow(
    String caseId,
    String action,
    String type,
    String agency,
    Optional<PersonId> person,
    LocalDate by,
    State state,
    Optional<Source> source) {
  /**
   * Where an action is in its case, so that a list can read it without the rest.
   *
   * @param framework the version that its review uses
   * @param entries the sequence numbers of the entries that describe it
   */
  public record Source(String review, int framework, List<Long> entries) {}
}
