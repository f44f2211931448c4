package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.messaging.mail.NoticeView;
import org.candour.domain.pathway.ReviewType;

/** The notices that a case currently requires. */
public record NoticesResponse(List<Notice> notices) implements JsonResponse {

  /**
   * A required notice.
   *
   * @param review absent for a case-level duty
   * @param says what the email says the notice is about
   * @param to the email recipients
   * @param withoutAddress intended recipients who have no work email address
   * @param byHand other recipients, who must be notified outside the service
   * @param canBeSent whether it can be sent now
   * @param sent the delivery progress; absent unless it is being sent
   * @param told the recipients already emailed, if others remain
   */
  public record Notice(
      Optional<String> review,
      String step,
      String name,
      String says,
      List<NoticeView.Person> to,
      List<NoticeView.Person> withoutAddress,
      List<String> byHand,
      boolean canBeSent,
      Optional<NoticeView.Sending> sent,
      Optional<List<NoticeView.Person>> told) {
    static Notice of(NoticeView noticeView) {
      return new Notice(
          Optional.of(noticeView.review()).filter(review -> !review.equals(ReviewType.OF_CASE)),
          noticeView.step(),
          noticeView.name(),
          noticeView.message(),
          noticeView.to(),
          noticeView.without(),
          noticeView.byHand(),
          noticeView.canBeSent(),
          noticeView.sending(),
          noticeView.alreadyNotified().map(notified -> notified.people()));
    }
  }

  static NoticesResponse of(List<NoticeView> all) {
    return new NoticesResponse(all.stream().map(Notice::of).toList());
  }
}
