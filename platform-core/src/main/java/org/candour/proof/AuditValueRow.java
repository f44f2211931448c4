package org.candour.proof;

import java.time.Instant;
import java.util.Optional;

/**
 * A personal value as stored outside the journal, for verification.
 *
 * @param withheld whether it was left out of an export because the exporting user may not see it
 */
public record AuditValueRow(
    String subject,
    long sequence,
    String id,
    Optional<ByteString> salt,
    Optional<ByteString> content,
    Optional<Instant> erased,
    boolean withheld) {}
