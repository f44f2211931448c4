package org.candour.web.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.command.MailCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.MailView;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * View model of the email page.
 *
 * @param from the sender address; empty if this installation sends no email
 * @param address the user's email address; empty if they have none
 */
public record MailPage(
    String action,
    String key,
    String from,
    String address,
    boolean daily,
    boolean inBusinessUnit,
    List<Row> notSent,
    List<Link> unreached,
    ErrorSummary errors) {
  private static final String HOW = "how";
  private static final String MAIL = "mail";

  /**
   * An email that was not delivered.
   *
   * @param again the id of the email to resend; empty if it will be retried automatically
   * @param next the time of the next retry
   */
  public record Row(
      Link who,
      List<About> about,
      String why,
      String remedy,
      String since,
      String again,
      String next) {}

  /**
   * A notification in the email, with a link to its case. The link has no URL if there is no case.
   */
  public record About(String message, Link in) {}

  /** Whether this installation sends email. */
  public boolean sends() {
    return !from.isEmpty();
  }

  /** Returns the URL of the webhooks page. */
  public String callbacks() {
    return action.replaceFirst("/mail$", "/callbacks");
  }

  static String address(Caller caller) {
    return Urls.of("p", caller.user().partnership().value(), MAIL);
  }

  /**
   * Builds the command from the submitted form, or returns empty if it names no supported
   * operation.
   */
  static Optional<MailCommand> command(FormData formData) {
    if (!formData.text(MAIL).isEmpty()) {
      return Optional.of(new MailCommand.SendAgain(formData.text(MAIL)));
    }
    boolean daily = formData.is(HOW, "daily");
    return daily || formData.is(HOW, "each")
        ? Optional.of(new MailCommand.ChooseMail(daily))
        : Optional.empty();
  }

  static FieldError chooseOne() {
    return FieldError.input(HOW, "Select how often you want emails");
  }

  static MailPage of(MailView view, Caller caller, String from, List<FieldError> errors) {
    String base = Urls.of("p", caller.user().partnership().value());
    return new MailPage(
        address(caller),
        UUID.randomUUID().toString(),
        from,
        view.address().orElse(""),
        view.daily(),
        view.inBusinessUnit(),
        view.notSent().stream().map(notSent -> row(notSent, base)).toList(),
        view.unreached().stream()
            .map(unreached -> person(unreached.person().value(), unreached.name(), base))
            .toList(),
        ErrorSummary.of(errors));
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
