package org.candour.application.messaging.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * A user's email settings and, for the business unit, the undelivered emails.
 *
 * @param address the user's own address; empty if unknown
 * @param daily whether the user gets a daily digest
 * @param canManageDelivery whether the user may see and resend undelivered emails
 * @param notSent the undelivered emails, newest first; empty for other users
 * @param unreached the people with a current role but no address, sorted by name; empty for other
 *     users
 */
public record MailView(
    Optional<String> address,
    boolean daily,
    boolean canManageDelivery,
    List<NotSent> notSent,
    List<Unreached> unreached) {
  public MailView {
    notSent = List.copyOf(notSent);
    unreached = List.copyOf(unreached);
  }

  /** A person who has no email address. */
  public record Unreached(PersonId person, String name) {}

  /**
   * An undelivered email.
   *
   * @param next the time of the next retry; empty if manual action is needed
   */
  public record NotSent(
      String mail,
      PersonId person,
      String name,
      List<About> about,
      MailFailure why,
      Instant since,
      Optional<Instant> next) {
    public NotSent {
      about = List.copyOf(about);
    }
  }

  /**
   * An item that the email was to report.
   *
   * @param reference the case reference; empty for a meeting or if the viewer has no access to the
   *     case
   */
  public record About(String message, Optional<String> reference) {}
}
