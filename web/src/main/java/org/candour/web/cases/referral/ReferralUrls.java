package org.candour.web.cases.referral;

import org.candour.application.common.request.Caller;
import org.candour.web.common.Urls;

/** URLs of the public referral form and its inbox. */
final class ReferralUrls {
  private ReferralUrls() {}

  static String publicForm(String partnership) {
    return Urls.of("public", partnership, "refer");
  }

  static String inbox(Caller caller) {
    return Urls.inPartnership(caller, "referrals");
  }

  static String referral(Caller caller, String reference) {
    return inbox(caller) + Urls.of(reference);
  }
}
