package org.candour.application.common.referral;

import java.time.Instant;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Store;
import org.candour.domain.tenancy.PartnershipId;

/** One transaction's view of a partnership's referrals, with or without a signed-in user. */
public record ReferralSource(
    PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {
  public static ReferralSource of(RequestContext request) {
    return new ReferralSource(request.partnership(), request.tx(), request.data(), request.now());
  }

  /** Returns the partnership's own journal, which records what was done with each referral. */
  public PartnershipData.StoredJournal journal() {
    return data.ownJournal();
  }
}
