package org.candour.application.messaging.mail;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;

/**
 * Words an email that asks for a task or an agency's return, or reminds the recipient of it.
 *
 * @param dueBefore the first instant that counts as late; empty if there is no deadline
 * @param promised the date, still to come, by which its owner has promised it
 */
record TaskMailText(
    MailKind kind,
    String reference,
    Optional<Instant> dueBefore,
    Optional<LocalDate> promised,
    Instant now,
    MailSender sender) {
  static final String SECURE_RECORDS = "Please secure your records now";

  /**
   * Words any task other than a return.
   *
   * @param name the task as an instruction
   */
  MailItem task(String name, MailItem.Link link) {
    String subject;
    String opening;
    if (isOverdue()) {
      subject = "Overdue since " + MailDates.brief(due().orElseThrow()) + ": " + name;
      opening = "This task in case " + reference + " was due" + by() + ": " + name + ".";
    } else {
      subject =
          (isReminder() ? "Reminder: action needed" : "Action needed")
              + due().map(day -> " by " + MailDates.brief(day)).orElse("")
              + ": "
              + name;
      opening = "Please complete this task in case " + reference + by() + ": " + name + ".";
    }
    return new MailItem(
        kind,
        subject + " (" + reference + ")",
        List.of(opening),
        link,
        isOverdue()
            ? List.of(
                "Please complete it "
                    + whenLate()
                    + ", or "
                    + sender.contactPhrase()
                    + " to agree a date.")
            : List.of(),
        "",
        due());
  }

  /**
   * Words a request for an agency's return.
   *
   * @param review the name of the review type
   * @param meeting a sentence about the meeting that needs the return; empty if none is booked
   */
  MailItem request(String review, String agency, String meeting, List<String> path) {
    if (isOverdue()) {
      return returnItem(
          "Overdue: your return was due on " + MailDates.brief(due().orElseThrow()),
          "We have not yet received the return from " + agency + "." + meeting,
          new MailItem.Link("Please send it " + whenLate(), path),
          "If you cannot, " + sender.contactPhrase() + " to agree a date.",
          "");
    }
    String closing =
        "We need a reply even if you do not know the person or their family. Please do not discuss"
            + " this request with them. If you need more time, "
            + sender.contactPhrase()
            + ".";
    if (isReminder()) {
      return returnItem(
          due()
              .map(day -> "Reminder: your return is due " + MailDates.relative(day, today()))
              .orElse("Reminder: please send your return"),
          "We have not yet received the return from "
              + agency
              + ". Please send it"
              + by()
              + "."
              + meeting,
          new MailItem.Link("Complete your return", path),
          closing,
          "");
    }
    return returnItem(
        "Action needed"
            + due().map(day -> " by " + MailDates.brief(day)).orElse("")
            + ": information request",
        "We need information from "
            + agency
            + " about one or more people who may be known to your service. The type of review is “"
            + review
            + "”. "
            + SECURE_RECORDS
            + " and send your return"
            + by()
            + ".",
        new MailItem.Link("See who it is about and start your return", path),
        closing,
        SECURE_RECORDS + ". We need a reply even if you do not know the person or their family.");
  }

  /**
   * Words a request for further work, such as a management review, by the policy's name for it. The
   * agency may still be new to the case.
   */
  MailItem furtherRequest(String name, String review, MailItem.Link link) {
    MailItem item = task(name, link);
    return isReminder()
        ? item
        : item.withOpening(
            "The type of review is “"
                + review
                + "”. "
                + SECURE_RECORDS
                + ", if you have not already. Please do not discuss this request with the person or their family.");
  }

  private MailItem returnItem(
      String subject, String opening, MailItem.Link link, String closing, String essential) {
    return new MailItem(
        kind,
        subject + " (" + reference + ")",
        List.of(opening),
        link,
        List.of(closing),
        essential,
        due());
  }

  private Optional<LocalDate> due() {
    return dueBefore.map(LondonTime::lastDay);
  }

  /** Says when late work is wanted. A promise does not move the deadline. */
  private String whenLate() {
    return promised.map(day -> "by " + MailDates.brief(day) + ", as promised").orElse("today");
  }

  private String by() {
    return dueBefore.map(deadline -> " by " + MailDates.deadline(deadline)).orElse("");
  }

  private LocalDate today() {
    return LondonTime.dayOf(now);
  }

  private boolean isOverdue() {
    return dueBefore.filter(deadline -> DueDates.hasPassed(deadline, now)).isPresent();
  }

  private boolean isReminder() {
    return kind != MailKind.YOURS;
  }
}
