package org.candour.application.common.store.actions;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionStatus.State;

/**
 * A row in the actions projection. The action's text is not stored here; it is read from the case.
 *
 * @param type the type of review that it came from
 * @param by the due date
 */
public record ActionRow(
    String caseId,
    String action,
    String type,
    String agency,
    Optional<PersonId> person,
    LocalDate by,
    State state) {}
