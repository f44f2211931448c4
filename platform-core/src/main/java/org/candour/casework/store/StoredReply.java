package org.candour.casework.store;

import java.time.Instant;
import org.candour.proof.Octets;

/**
 * The stored response to a request with an idempotency key. The same key with a different {@code
 * requestHash} is a different request, which the caller rejects.
 */
public record StoredReply(Octets requestHash, int status, Octets body, Instant at) {}
