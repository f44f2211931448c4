package org.candour.application.mail;

import java.util.Locale;
import org.candour.domain.framework.Framework;

/** The type of an email notification. */
public enum MailKind {
  /** An entry has assigned a task in a case to the recipient. */
  YOURS("This is yours now", "mail about what is theirs"),
  /** One of the recipient's tasks is due soon. */
  SOON("This is due soon", "mail about what is due soon"),
  /** One of the recipient's tasks is overdue. */
  LATE("This is overdue", "mail about what is overdue"),
  /** The business unit has sent a reminder about one of the recipient's tasks. */
  REMINDED("You are reminded of this", "mail about a reminder"),
  /** A notice required by the policy, such as the outcome of a review. Sent as a separate email. */
  NOTICE("You are told of this", "mail about a notice"),
  /** The policy requires the recipient to be told that others are late. */
  UNDONE("Others have not done this", "mail about what others have not done"),
  /** A case the recipient can access is on the agenda of a body they sit on. */
  AGENDA("This is on the agenda", "mail about an agenda"),
  /** A policy version awaits the recipient's approval, was returned or needs checking. */
  POLICY("The policy is being changed", "mail about the policy"),
  /**
   * A meeting was scheduled, rescheduled or cancelled. Sent as a separate email with a calendar
   * file.
   */
  MEETING("Meeting", "mail about a meeting"),
  /** An invitation link for a new user. Sent as a separate email. */
  INVITED("You are invited", "mail about an invitation");

  private final String heading;

  private final String own;

  MailKind(String heading, String own) {
    this.heading = heading;
    this.own = own;
  }

  /**
   * Returns the extra text that the policy defines for this email under {@code words}, or an empty
   * string.
   */
  String policyText(Framework framework) {
    return framework.words().getOrDefault(own, "");
  }

  /** Returns the heading shown above items of this kind. */
  public String heading() {
    return heading;
  }

  /** Returns the stored code. */
  String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  static MailKind of(String code) {
    return valueOf(code.toUpperCase(Locale.ROOT));
  }
}
