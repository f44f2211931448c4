package org.candour.application.common.store.referral;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Stores referrals sent through the public form. */
public interface PublicReferralRepository {
  /**
   * What is held of a waiting or declined referral.
   *
   * @param answers the serialised referral
   * @param reason why it was declined; empty while it waits
   */
  record Content(ByteString answers, List<ReferralFile> files, String reason) {}

  /**
   * Adds a waiting referral. A fingerprint that is already stored is a write conflict.
   *
   * @param email empty if the referrer is to get no emails
   */
  void add(
      PartnershipId partnership,
      PublicReferralRow row,
      Content content,
      ByteString fingerprint,
      Optional<String> email);

  Optional<PublicReferralRow> find(PartnershipId partnership, String reference);

  Optional<PublicReferralRow> withFingerprint(PartnershipId partnership, ByteString fingerprint);

  /** Returns the referrals in a state, oldest first. */
  List<PublicReferralRow> inState(PartnershipId partnership, PublicReferralRow.State state);

  /** Returns the referrals that a case has accepted, oldest first. */
  List<PublicReferralRow> ofCase(PartnershipId partnership, String caseId);

  /** Returns the waiting referrals that were received before an instant, oldest first. */
  List<PublicReferralRow> waitingSince(PartnershipId partnership, Instant before);

  Optional<Content> content(PartnershipId partnership, String reference);

  Optional<String> email(PartnershipId partnership, String reference);

  /** Records that a case now has the referral's answers and files, and drops them here. */
  void accept(PartnershipId partnership, String reference, PublicReferralRow.Decided decided);

  /** Makes an accepted referral wait again, and takes its files from the entries that had them. */
  void reopen(PartnershipId partnership, String reference, Content content);

  /** Also drops the fingerprint, so that the same referral can be made again. */
  void decline(
      PartnershipId partnership,
      String reference,
      PublicReferralRow.Decided decided,
      String reason);

  void hold(PartnershipId partnership, String reference, boolean held);

  /** Stores what is left once a person has been erased, and drops the fingerprint. */
  void redact(
      PartnershipId partnership,
      String reference,
      ByteString answers,
      String reason,
      boolean dropEmail);

  /**
   * Deletes all text, and the keys of the files, which file maintenance then removes. The address
   * stays while an email to it waits, so that erasing cannot hide the outcome.
   */
  void erase(PartnershipId partnership, String reference);

  /** Deletes the addresses of erased referrals, unless an email queued since this time waits. */
  void forgetAddresses(PartnershipId partnership, Instant staleBefore);
}
