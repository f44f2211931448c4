package org.candour.application.common.store.referral;

import org.candour.domain.journal.AttachedFile;
import org.candour.domain.storage.Stored;

/**
 * A stored file that came with a public referral.
 *
 * @param hash the SHA-256 of the file as uploaded, in hex
 */
@Stored
public record ReferralFile(AttachedFile stored, String name, String hash) {}
