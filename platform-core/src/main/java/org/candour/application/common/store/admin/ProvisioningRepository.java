package org.candour.application.common.store.admin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/** Stores a partnership's provisioning data: its template, invitations and closures. */
public interface ProvisioningRepository {
  /** Records the template that the partnership started from. */
  void saveTemplate(PartnershipId partnership, String template);

  /**
   * Returns the template that the partnership started from, or empty if it started with a bundled
   * framework.
   */
  Optional<String> template(PartnershipId partnership);

  /** Stores the first user's invitation, superseding any earlier one. */
  void invite(PartnershipId partnership, InvitationRow invitation);

  /** Returns the latest invitation, accepted or not. */
  Optional<InvitationRow> invitation(PartnershipId partnership);

  /**
   * Marks the invitation as accepted. Returns false if it has already been accepted or has been
   * superseded.
   */
  boolean acceptInvitation(PartnershipId partnership, ByteString secret, Instant at);

  /** Stores an invited person's link, in addition to their earlier ones. */
  void invite(PartnershipId partnership, PersonLinkRow link);

  /** Finds an invited person's link by the hash of its secret. */
  Optional<PersonLinkRow> link(PartnershipId partnership, ByteString secret);

  /** Returns the links of all invited people. */
  List<PersonLinkRow> links(PartnershipId partnership);

  /** Records that another user tried a link after it had been used. */
  void recordReuseAttempt(PartnershipId partnership, ByteString secret, Instant at);

  /** Returns the time of the last such attempt, keyed by invitee id. */
  Map<PersonId, Instant> reuseAttempts(PartnershipId partnership);

  /** Records a closure or reopening. */
  void recordClosing(PartnershipId partnership, ClosingRow closing);

  /** Returns the latest closure or reopening. */
  Optional<ClosingRow> closing(PartnershipId partnership);

  /** Records that a sentence of the policy was reviewed and is to stay unchanged. Idempotent. */
  void markReviewed(PartnershipId partnership, ByteString sentence, PersonId person, Instant at);

  /** Returns the hashes of the sentences that were reviewed and left unchanged. */
  Set<ByteString> reviewedSentences(PartnershipId partnership);
}
