package org.candour.casework.store.opening;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** Stores a partnership's provisioning data: its template, invitations and closures. */
public interface Openings {
  /** Records the template that the partnership started from. */
  void begunWith(PartnershipId p, String template);

  /**
   * Returns the template that the partnership started from, or empty if it started with a bundled
   * framework.
   */
  Optional<String> template(PartnershipId p);

  /** Stores the first user's invitation, superseding any earlier one. */
  void invite(PartnershipId p, InvitationRow invitation);

  /** Returns the latest invitation, accepted or not. */
  Optional<InvitationRow> invitation(PartnershipId p);

  /**
   * Marks the invitation as accepted. Returns false if it has already been accepted or has been
   * superseded.
   */
  boolean take(PartnershipId p, Octets secret, Instant at);

  /** Stores an invited person's link, in addition to their earlier ones. */
  void invite(PartnershipId p, PersonLinkRow link);

  /** Finds an invited person's link by the hash of its secret. */
  Optional<PersonLinkRow> link(PartnershipId p, Octets secret);

  /** Records that another user tried a link after it had been used. */
  void refused(PartnershipId p, Octets secret, Instant at);

  /** Returns the time of the last such attempt, keyed by invitee id. */
  Map<PersonId, Instant> tried(PartnershipId p);

  /** Records a closure or reopening. */
  void change(PartnershipId p, ClosingRow closing);

  /** Returns the latest closure or reopening. */
  Optional<ClosingRow> closing(PartnershipId p);

  /** Records that a sentence of the policy was reviewed and is to stay unchanged. Idempotent. */
  void leave(PartnershipId p, Octets sentence, PersonId person, Instant at);

  /** Returns the hashes of the sentences that were reviewed and left unchanged. */
  Set<Octets> left(PartnershipId p);
}
