package org.candour.application.cases.referral;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Ids;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;

/**
 * What anyone may know of a partnership whose public form is on.
 *
 * @param telephone the number on its letterhead; empty if it has none
 * @param otherWay a sentence on whom to contact if the form refuses a referral
 * @param full whether too many referrals are waiting for it to take another
 * @param largestFile the size limit for each file, in bytes
 */
public record OpenReferralForm(
    Framework framework,
    List<ReviewType> types,
    String telephone,
    String otherWay,
    boolean full,
    long largestFile) {
  public Optional<ReviewType> type(String id) {
    return types.stream().filter(type -> type.id().equals(id)).findFirst();
  }

  /** Whether the form was last switched on, in a partnership that is not closed. */
  public static boolean isOn(PartnershipId partnership, PartnershipData data) {
    boolean on = false;
    for (JournalEntry entry :
        data.withoutPersonalValues(
            JournalSubject.ofPartnership(partnership.value()), Ids.ofPartnership(partnership))) {
      if (entry.event() instanceof PublicReferralEvent.ReferralFormSwitched switched) {
        on = switched.on();
      }
    }
    return on && !data.closed();
  }
}
