package org.candour.application.messaging.mail;

import java.util.Locale;
import org.candour.domain.framework.Framework;

/** The type of an email notification. */
public enum MailKind {
  /** An entry has assigned a task in a case to the recipient. */
  YOURS("New task", "mail about what is theirs"),
  /** One of the recipient's tasks is due soon. */
  SOON("Task due soon", "mail about what is due soon"),
  /** One of the recipient's tasks is overdue. */
  LATE("Overdue task", "mail about what is overdue"),
  /** The business unit has sent a reminder about one of the recipient's tasks. */
  REMINDED("Reminder", "mail about a reminder"),
  /** A request or a question that the recipient was emailed has been withdrawn. */
  WITHDRAWN("Request no longer needed", ""),
  /** A notice required by the policy, such as the outcome of a review. Sent as a separate email. */
  NOTICE("Notice", "mail about a notice"),
  /** The policy requires the recipient to be told that others are late. */
  UNDONE("Overdue from another agency or person", "mail about what others have not done"),
  /** A case the recipient can access is on the agenda of a body they sit on. */
  AGENDA("Case on the agenda", "mail about an agenda"),
  /** A policy version awaits the recipient's approval, was returned or needs checking. */
  POLICY("Policy change", "mail about the policy"),
  /**
   * A meeting was scheduled, rescheduled or cancelled. Sent as a separate email with a calendar
   * file.
   */
  MEETING("Meeting", "mail about a meeting"),
  /** The chair moved or cancelled a meeting, which the business unit must know. */
  REARRANGED("Meeting moved or cancelled by the chair", "mail about a meeting"),
  /** The pack or the confirmed minutes of a meeting can be read. Sent as a separate email. */
  PAPERS("Meeting papers", "mail about a meeting"),
  /** The receipt or outcome of a public referral, for a person who is not a user. */
  REFERRAL("Reply to a public referral", "mail about a referral"),
  /** An invitation link for a new user. Sent as a separate email. */
  INVITED("Account invitation", "mail about an invitation"),
  /** A link to a course survey, for a person who is not a user. Sent as a separate email. */
  SURVEY("Course survey", "mail about a survey");

  private final String label;

  private final String policyKey;

  MailKind(String label, String policyKey) {
    this.label = label;
    this.policyKey = policyKey;
  }

  /**
   * Returns the extra text that the policy defines for this email under {@code words}, or an empty
   * string.
   */
  String policyText(Framework framework) {
    return framework.localTerms().getOrDefault(policyKey, "");
  }

  /** Returns whether it asks the recipient to do something, rather than informing them. */
  boolean isTask() {
    return this == YOURS || this == SOON || this == LATE || this == REMINDED;
  }

  /** Returns its name in the list of undelivered emails. */
  public String label() {
    return label;
  }

  /** Returns the stored code. */
  public String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  static MailKind of(String code) {
    return valueOf(code.toUpperCase(Locale.ROOT));
  }
}
