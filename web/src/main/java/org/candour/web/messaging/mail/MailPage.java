package org.candour.web.messaging.mail;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.MailView;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model of the email page.
 *
 * @param from the sender address; empty if this installation sends no email
 * @param address the user's email address; empty if they have none
 */
public record MailPage(
    String action,
    String from,
    String address,
    boolean daily,
    boolean canManageDelivery,
    List<Row> notSent,
    List<Link> unreached) {

  /**
   * An email that was not delivered.
   *
   * @param resendId the id of the email to resend; empty if it will be retried automatically
   * @param nextAttempt the time of the next retry
   */
  public record Row(
      Link recipient,
      List<About> about,
      String failure,
      String remedy,
      String since,
      String resendId,
      String nextAttempt) {}

  /**
   * A notification in the email, with a link to its case. The link has no URL if there is no case.
   */
  public record About(String message, Link caseLink) {}

  /** Whether this installation sends email. */
  public boolean sends() {
    return !from.isEmpty();
  }

  /** Returns the URL of the webhooks page. */
  public String callbacks() {
    return action.replaceFirst("/mail$", "/callbacks");
  }

  static String address(Caller caller) {
    return Urls.inPartnership(caller, "mail");
  }

  static MailPage of(MailView view, Caller caller, String from) {
    String base = Urls.inPartnership(caller);
    return new MailPage(
        address(caller),
        from,
        view.address().orElse(""),
        view.daily(),
        view.canManageDelivery(),
        view.notSent().stream().map(notSent -> row(notSent, base)).toList(),
        view.unreached().stream()
            .map(unreached -> person(unreached.person().value(), unreached.name(), base))
            .toList());
  }

  private static Link person(String person, String name, String base) {
    return Link.to(name, base + "/people/person?who=" + Urls.encode(person));
  }

  private static Row row(MailView.NotSent notSent, String base) {
    return new Row(
        person(notSent.person().value(), notSent.name(), base),
        notSent.about().stream()
            .map(
                about ->
                    new About(
                        about.message(),
                        about
                            .reference()
                            .map(r -> Link.to("Case " + r, base + Urls.of("cases", r)))
                            .orElse(Link.to("", ""))))
            .toList(),
        notSent.why().message(),
        notSent.why().remedy(),
        LondonTime.format(notSent.since()),
        notSent.next().isPresent() ? "" : notSent.mail(),
        notSent.next().map(LondonTime::format).orElse(""));
  }
}
