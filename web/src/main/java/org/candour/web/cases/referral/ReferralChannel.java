package org.candour.web.cases.referral;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.candour.application.cases.referral.DraftOwner;
import org.candour.application.cases.referral.ReferralDraft;
import org.candour.application.cases.referral.ReferralDraftService;
import org.candour.application.cases.referral.ReferralReceipt;
import org.candour.application.common.command.Outcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.http.RateLimit;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;

/** What differs between a visitor's referral, a user's, and one for another review in a case. */
sealed interface ReferralChannel
    permits PublicReferralChannel, MemberReferralChannel, AnotherReviewChannel {
  ReferralDraftService drafts();

  DraftOwner owner();

  /** Returns the URL of the page on which the type of review is chosen. */
  String startUrl();

  /** Whether that page is shown, which it is not if there is only one type. */
  boolean offersChoice();

  default String draftUrl(ReviewType type, String id) {
    return startUrl() + Urls.of(type.id(), id);
  }

  default Optional<PublicReferralPages.Guidance> guidance() {
    return Optional.empty();
  }

  Page layout(ReviewType type, String title);

  /** Returns why no draft can be kept for this request. */
  default List<FieldError> obstacles() {
    return List.of();
  }

  /** Counts one use against a limit, and says so if that has been reached. */
  default List<FieldError> take(RateLimit limit) {
    return List.of();
  }

  default Optional<ReferralDraft> find(ReviewType type, String id) {
    return drafts().find(owner(), id);
  }

  /** Returns the answers that a draft starts with, if any follow from a case. */
  default Optional<ReferralDraft> suggestion(ReviewType type, String id) {
    return Optional.empty();
  }

  default Outcome<?> save(
      ReviewType type, String id, UnaryOperator<Map<String, List<String>>> change) {
    return drafts().save(owner(), id, type.id(), change);
  }

  default void discard(ReviewType type, String id) {
    drafts().discard(owner(), id);
  }

  /** Tries valid answers without storing them. */
  Outcome<ReferralWarnings> check(ReferralForm form);

  /** Sends the referral. The result is the redirect to its receipt or case. */
  Outcome<Response> send(String id, ReferralForm form);

  Response receipt(ReferralReceipt receipt, String draftUrl);
}
