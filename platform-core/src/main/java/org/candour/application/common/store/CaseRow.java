package org.candour.application.common.store;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.criteria.CaseSubject;
import org.candour.proof.ByteString;

/**
 * A row in the case list. Everything except the id, reference and opening time is projected from
 * the case's journal.
 *
 * @param reference the reference that people quote, unique within the partnership
 * @param tag a version tag that changes whenever the content of the case's pages changes
 * @param calendar the version of the partnership's calendar used to calculate its dates
 * @param about the subject of the case
 */
public record CaseRow(
    String id,
    String reference,
    Instant openedAt,
    String kind,
    String status,
    Optional<Instant> nextDueAt,
    Instant updatedAt,
    ByteString tag,
    String calendar,
    CaseSubject about) {}
