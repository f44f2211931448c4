package org.candour.engine.text;

import org.candour.domain.journal.PublicReferralEvent;

/** Describes the entries about the public referral form. */
final class PublicReferralEntryFormatter {
  private PublicReferralEntryFormatter() {}

  static String title(PublicReferralEvent event) {
    if (event instanceof PublicReferralEvent.ReferralFormSwitched switched) {
      return "Public referral form turned " + (switched.on() ? "on" : "off");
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
