package org.candour.application.common.store;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * An access log entry: a user viewed something or was refused access. Contains none of the content.
 *
 * @param id identical for repeated reads within a minute, so that they are stored once
 * @param subject the case id, if the read was of a case
 * @param part the part viewed, as the framework names it; empty for the whole
 * @param capacity the user's role at the time, as text; empty if none
 */
public record AccessLogRow(
    String id,
    PersonId person,
    Instant at,
    ReadKind kind,
    Optional<String> subject,
    String part,
    String capacity,
    boolean refused) {}
