package org.candour.engine.text;

import java.util.function.Function;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.tenancy.PersonId;

/** Describes the entries about the public referral form. */
final class PublicReferralEntryFormatter {
  private PublicReferralEntryFormatter() {}

  static String title(PublicReferralEvent event, Function<PersonId, String> names) {
    if (event instanceof PublicReferralEvent.ReferralConflictRecorded conflict) {
      return "Conflict of interest in referral "
          + conflict.reference()
          + (conflict.conflicted() ? " declared: " : " ended: ")
          + names.apply(conflict.person());
    }
    if (event instanceof PublicReferralEvent.ReferralFormSwitched switched) {
      return "Public referral form turned " + (switched.on() ? "on" : "off");
    }
    if (event instanceof PublicReferralEvent.PublicReferralRedacted redacted) {
      return "Person erased from a public referral: " + redacted.reference();
    }
    var handled = (PublicReferralEvent.PublicReferralHandled) event;
    String title =
        switch (handled.handling()) {
          case ACCEPTED -> "Public referral accepted";
          case DECLINED -> "Public referral declined";
          case ERASED -> "Public referral erased";
          case HOLD_PLACED -> "Legal hold placed on a public referral";
          case HOLD_LIFTED -> "Legal hold lifted from a public referral";
        };
    return title + ": " + handled.reference();
  }
}
