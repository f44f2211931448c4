package org.candour.application.common.store;

import java.time.Instant;
import org.candour.proof.ByteString;

/**
 * The stored response to a request with an idempotency key. The same key with a different {@code
 * requestHash} is a different request, which the caller rejects.
 */
public record StoredReply(ByteString requestHash, int status, ByteString body, Instant at) {}
