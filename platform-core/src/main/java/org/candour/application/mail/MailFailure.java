package org.candour.application.mail;

import java.util.Locale;

/** The reason an email was not delivered, with a message for the business unit. */
public enum MailFailure {
  /** The recipient's address was removed after the email was queued. */
  NO_ADDRESS(true, "This person has no work email address.", "Add one to their details."),
  /** The mail server permanently rejected the address or the message. */
  REFUSED(
      true,
      "The mail server rejected it. The address may be wrong or no longer in use.",
      "Check their address, then send it again."),
  /** The database was restored from a backup taken while the email was queued. */
  RESTORED(
      true,
      "The service was restored from a backup taken while this email was queued, so it may already have been sent.",
      "If it did not arrive, send it again."),
  /** The mail server reported a temporary failure. */
  NOT_NOW(false, "The mail server reported a temporary problem.", "We will try again."),
  /** The mail server did not respond, or authentication failed. */
  AWAY(
      false,
      "The mail server could not be reached.",
      "We will try again. If this continues, contact your IT support.");

  private final boolean last;
  private final String says;
  private final String remedy;

  MailFailure(boolean last, String says, String remedy) {
    this.last = last;
    this.says = says;
    this.remedy = remedy;
  }

  /** Returns whether the failure is permanent, so that a retry is pointless. */
  public boolean permanent() {
    return last;
  }

  /** Returns the description of the failure. */
  public String message() {
    return says;
  }

  /** Returns the advice on what to do. */
  public String remedy() {
    return remedy;
  }

  /** Returns the stored code. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static MailFailure of(String code) {
    return valueOf(code.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
