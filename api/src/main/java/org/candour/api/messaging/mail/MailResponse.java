package org.candour.api.messaging.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.messaging.mail.MailView;

/**
 * The caller's email preferences and, for the business unit, undelivered emails.
 *
 * @param address the caller's email address
 * @param daily whether notifications are combined into a daily digest
 * @param unreached people with a current appointment but no email address
 */
public record MailResponse(
    Optional<String> address,
    boolean daily,
    List<NotSent> notSent,
    List<MailView.Unreached> unreached)
    implements JsonResponse {

  /**
   * An undelivered email.
   *
   * @param references the cases it concerns, limited to those the caller can access
   * @param next the time of the next retry; absent if it needs manual attention
   */
  public record NotSent(
      String mail,
      String person,
      List<String> references,
      String says,
      String remedy,
      Instant since,
      Optional<Instant> next) {
    static NotSent of(MailView.NotSent notSent) {
      return new NotSent(
          notSent.mail(),
          notSent.person().value(),
          notSent.about().stream().flatMap(about -> about.reference().stream()).distinct().toList(),
          notSent.why().message(),
          notSent.why().remedy(),
          notSent.since(),
          notSent.next());
    }
  }

  static MailResponse of(MailView view) {
    return new MailResponse(
        view.address(),
        view.daily(),
        view.notSent().stream().map(NotSent::of).toList(),
        view.unreached());
  }
}
