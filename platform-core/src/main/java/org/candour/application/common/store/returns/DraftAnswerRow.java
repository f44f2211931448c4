package org.candour.application.common.store.returns;

import java.time.Instant;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/**
 * A saved answer in a draft return.
 *
 * @param number its version number, from 1
 * @param person the user who last changed it
 * @param content the answer, in the storage format for values
 */
public record DraftAnswerRow(
    String field, int number, PersonId person, Instant at, ByteString content) {}
