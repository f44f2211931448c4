package org.candour.application.messaging.mail;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.commission.Commission;
import org.candour.engine.validation.KnownEntry;

/** Emails a reviewer about an appointment or a written request, and its sender about the reply. */
public final class ReviewerNotifier {
  private static final String KEY_PREFIX = "reviewer#";

  private ReviewerNotifier() {}

  /** Queues an email about the entry with this sequence number. */
  public static void enqueue(
      CommandContext context, String caseId, Collection<PersonId> people, long sequence) {
    MailEnqueuer.of(context.request())
        .enqueue(people, MailKind.YOURS, caseId, outboxKey(sequence), Long.toString(sequence));
  }

  static String outboxKey(long sequence) {
    return KEY_PREFIX + sequence;
  }

  static boolean handles(String about) {
    return about.startsWith(KEY_PREFIX);
  }

  /** Returns empty if the entry was withdrawn or the request has been answered. */
  static Optional<MailItem> render(OutboxRow row, String reference, LoadedCase loaded) {
    long sequence = Long.parseLong(row.about().substring(KEY_PREFIX.length()));
    List<KnownEntry> journal = loaded.journal().entries().known();
    return journal.stream()
        .filter(entry -> entry.sequence() == sequence && entry.isActive())
        .findFirst()
        .flatMap(entry -> item(entry, journal, reference));
  }

  private static Optional<MailItem> item(
      KnownEntry entry, List<KnownEntry> journal, String reference) {
    if (entry.event() instanceof CommissionEvent.ReviewerAsked asked) {
      return Commission.of(journal, asked.review())
          .request(entry.sequence())
          .filter(request -> request.reply().isEmpty())
          .map(
              request ->
                  item(
                      "Action needed: reply to a written request",
                      "You have a written request about your review."
                          + asked
                              .dueOn()
                              .map(day -> " Please reply by " + MailDates.full(day) + ".")
                              .orElse(""),
                      "Read the request and reply",
                      reference));
    }
    return Optional.of(
        entry.event() instanceof CommissionEvent.ReviewerAppointed
            ? MailItem.of(
                MailKind.YOURS,
                "You have been appointed to a review (" + reference + ")",
                "You have been appointed to lead a review, and can now read its papers.",
                MailItem.Link.to("Open your review", "cases", reference))
            : item(
                "The reviewer has replied",
                "The reviewer has replied to your written request.",
                "Read the reply",
                reference));
  }

  private static MailItem item(String subject, String opening, String link, String reference) {
    return MailItem.of(
        MailKind.YOURS,
        subject + " (" + reference + ")",
        opening,
        MailItem.Link.to(link, "cases", reference, "reviewer"));
  }
}
