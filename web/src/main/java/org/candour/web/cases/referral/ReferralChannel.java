package org.candour.web.cases.referral;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.referral.DraftOwner;
import org.candour.application.cases.referral.ReferralDraftService;
import org.candour.application.cases.referral.ReferralReceipt;
import org.candour.application.common.command.Outcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.http.RateLimit;
import org.candour.web.common.Page;
import org.candour.web.common.form.FieldError;

/** What differs between a visitor's referral and a user's. */
sealed interface ReferralChannel permits PublicReferralChannel, MemberReferralChannel {
  DraftOwner owner();

  /** Returns the URL of the page on which the type of review is chosen. */
  String startUrl();

  /** Whether that page is shown, which it is not if there is only one type. */
  boolean offersChoice();

  default Optional<PublicReferralPages.Guidance> guidance() {
    return Optional.empty();
  }

  Page layout(ReviewType type, String title);

  /** Returns why no draft can be kept for this request. */
  List<FieldError> obstacles();

  /** Counts one use against a limit, and says so if that has been reached. */
  List<FieldError> take(RateLimit limit);

  /** Tries valid answers without storing them. */
  Outcome<ReferralCheckPage.Warnings> check(ReferralForm form);

  Outcome<ReferralReceipt> send(ReferralDraftService drafts, String id, ReferralForm form);

  Response receipt(ReferralReceipt receipt, String draftUrl);
}
