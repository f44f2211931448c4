package org.candour.application.common.store.admin;

import java.time.Instant;
import java.util.Optional;
import org.candour.proof.ByteString;

/**
 * The invitation link for a partnership's first business unit user.
 *
 * @param secret the hash of the link's secret
 * @param name the invitee's name; empty once they have accepted
 * @param taken when the invitation was accepted
 */
public record InvitationRow(
    ByteString secret,
    String name,
    String agency,
    String post,
    Instant made,
    Instant until,
    Optional<Instant> taken) {}
