package org.candour.application.common.store.referral;

import java.time.Instant;
import org.candour.proof.ByteString;

/**
 * A stored draft of a referral.
 *
 * @param owner a hash that identifies the browser or the person
 * @param person empty for a visitor
 * @param room the number of bytes that it counts for
 */
public record ReferralDraftRow(
    String id, ByteString owner, String person, Instant until, int room, ByteString content) {}
