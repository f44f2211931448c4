package org.candour.application.messaging.mail;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.CaseRow;

/**
 * One kind of email: the outbox rows that are its own, the access that their recipient needs, and
 * how it is worded.
 */
record Notification(
    Predicate<OutboxRow> handles,
    Access needs,
    Function<Notification.Mail, Optional<MailItem>> render) {

  /** What is checked before an email is worded. */
  enum Access {
    /**
     * Nothing: it is not about a case, and its notifier checks that it is still the recipient's.
     */
    NO_CASE,
    /**
     * The case exists. The recipient may have no access, so the notifier decides what to reveal.
     */
    CHECKED_BY_NOTIFIER,
    /** The recipient can open the case. */
    CASE
  }

  /** Creates one for the rows with a certain key. */
  static Notification about(
      Predicate<String> key, Access needs, Function<Mail, Optional<MailItem>> render) {
    return new Notification(row -> key.test(row.about()), needs, render);
  }

  static Notification ofKind(
      MailKind kind, Access needs, Function<Mail, Optional<MailItem>> render) {
    return new Notification(row -> MailKind.of(row.kind()) == kind, needs, render);
  }

  /**
   * An email that is being worded.
   *
   * @param inCase empty if it needs {@link Access#NO_CASE}
   */
  record Mail(MailEnqueuer context, MailSender sender, OutboxRow row, Optional<CaseRow> inCase) {

    CaseRow caseRow() {
      return inCase.orElseThrow();
    }

    String reference() {
      return caseRow().reference();
    }

    LoadedCase loaded() {
      return context.load(caseRow());
    }

    TaskMailRenderer tasks() {
      return new TaskMailRenderer(context, sender);
    }
  }
}
