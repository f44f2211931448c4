package org.candour.application.common.store.admin;

import java.time.Instant;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/**
 * An invited person's invitation link.
 *
 * @param secret the hash of the link's secret
 * @param person the provisional id that they have until they accept
 * @param sequence the sequence number of the invitation entry in the partnership's journal
 */
public record PersonLinkRow(
    ByteString secret, PersonId person, long sequence, Instant made, Instant until) {}
