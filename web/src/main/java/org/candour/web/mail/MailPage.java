package org.candour.web.mail;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.casework.command.Command;
import org.candour.casework.mail.MailView;
import org.candour.casework.request.Caller;
import org.candour.time.Civil;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;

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
    boolean runs,
    List<Row> notSent,
    List<Link> unreached,
    ErrorSummary wrong) {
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
  public record About(String says, Link in) {}

  /** Whether this installation sends email. */
  public boolean sends() {
    return !from.isEmpty();
  }

  /** Returns the URL of the webhooks page. */
  public String callbacks() {
    return action.replaceFirst("/mail$", "/callbacks");
  }

  static String address(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), MAIL);
  }

  /**
   * Builds the command from the submitted form, or returns empty if it names no supported
   * operation.
   */
  static Optional<Command.OnMail> command(Submitted said) {
    if (!said.text(MAIL).isEmpty()) {
      return Optional.of(new Command.SendAgain(said.text(MAIL)));
    }
    boolean daily = said.is(HOW, "daily");
    return daily || said.is(HOW, "each")
        ? Optional.of(new Command.ChooseMail(daily))
        : Optional.empty();
  }

  static FieldError chooseOne() {
    return FieldError.input(HOW, "Choose how you want to be told");
  }

  static MailPage of(MailView view, Caller caller, String from, List<FieldError> wrong) {
    String base = Addresses.of("p", caller.who().partnership().value());
    return new MailPage(
        address(caller),
        UUID.randomUUID().toString(),
        from,
        view.address().orElse(""),
        view.daily(),
        view.runs(),
        view.notSent().stream().map(one -> row(one, base)).toList(),
        view.unreached().stream()
            .map(one -> person(one.person().value(), one.name(), base))
            .toList(),
        ErrorSummary.of(wrong));
  }

  private static Link person(String person, String name, String base) {
    return Link.to(name, base + "/people/person?who=" + Addresses.encoded(person));
  }

  private static Row row(MailView.NotSent one, String base) {
    return new Row(
        person(one.person().value(), one.name(), base),
        one.about().stream()
            .map(
                about ->
                    new About(
                        about.says(),
                        about
                            .reference()
                            .map(r -> Link.to("Case " + r, base + Addresses.of("cases", r)))
                            .orElse(Link.to("", ""))))
            .toList(),
        one.why().says(),
        one.why().remedy(),
        Civil.words(one.since()),
        one.next().isPresent() ? "" : one.mail(),
        one.next().map(Civil::words).orElse(""));
  }
}
