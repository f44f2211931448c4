package org.candour.casework.store.opening;

import java.time.Instant;
import org.candour.proof.ByteString;
import org.candour.tenancy.PersonId;

/**
 * An invited person's invitation link.
 *
 * @param secret the hash of the link's secret
 * @param person the provisional id that they have until they accept
 * @param place the sequence number of the invitation entry in the partnership's journal
 */
public record PersonLinkRow(
    ByteString secret, PersonId person, long place, Instant made, Instant until) {}
