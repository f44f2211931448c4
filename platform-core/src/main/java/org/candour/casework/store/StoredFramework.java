package org.candour.casework.store;

import java.time.Instant;
import java.time.LocalDate;
import org.candour.proof.Octets;

/**
 * A published version of a partnership's framework: the text as published, and its SHA-256 hash.
 */
public record StoredFramework(
    int version, LocalDate inForceFrom, Octets text, Octets sha256, Instant publishedAt) {}
