package org.candour.application.common.store.referral;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * A referral sent through the public form, without anything that was typed.
 *
 * @param reference random, so that it does not show how many referrals there are
 * @param framework the version of the policy whose form was filled in
 * @param held whether it is under a legal hold
 */
public record PublicReferralRow(
    String reference,
    String type,
    int framework,
    Instant received,
    State state,
    boolean held,
    Optional<Decided> decided) {
  /**
   * What has become of it. Only a declined referral is erased here: an accepted one goes with its
   * case.
   */
  public enum State {
    WAITING,
    ACCEPTED,
    DECLINED,
    ERASED
  }

  /** Who decided, and the case that has the referral if they accepted it. */
  public record Decided(PersonId by, Instant at, Optional<String> caseId) {}
}
