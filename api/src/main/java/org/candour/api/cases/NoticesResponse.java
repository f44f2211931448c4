package org.candour.api.cases;

import java.time.Instant;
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
      List<Named> to,
      List<Named> withoutAddress,
      List<String> byHand,
      boolean canBeSent,
      Optional<Sent> sent,
      Optional<List<Named>> told) {
    static Notice of(NoticeView noticeView) {
      return new Notice(
          Optional.of(noticeView.review()).filter(review -> !review.equals(ReviewType.OF_CASE)),
          noticeView.step(),
          noticeView.name(),
          noticeView.message(),
          named(noticeView.to()),
          named(noticeView.without()),
          noticeView.byHand(),
          noticeView.canBeSent(),
          noticeView
              .sending()
              .map(
                  sending ->
                      new Sent(sending.since(), named(sending.waits()), named(sending.failed()))),
          noticeView.alreadyNotified().map(notified -> named(notified.people())));
    }
  }

  /** The delivery progress of a notice that is not yet fully given. */
  public record Sent(Instant since, List<Named> waits, List<Named> failed) {}

  /** A person's ID and name. */
  public record Named(String person, String name) {}

  private static List<Named> named(List<NoticeView.Person> people) {
    return people.stream()
        .map(person -> new Named(person.person().value(), person.name()))
        .toList();
  }

  static NoticesResponse of(List<NoticeView> all) {
    return new NoticesResponse(all.stream().map(Notice::of).toList());
  }
}
