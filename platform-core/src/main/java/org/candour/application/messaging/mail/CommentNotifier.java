package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.documents.CommentTask;

/** Emails the members who are sent a draft, and its author when the first comment arrives. */
public final class CommentNotifier {
  private static final String KEY_PREFIX = "comments#";

  private CommentNotifier() {}

  /** Queues at most one email for each person and circulation. */
  public static void enqueue(
      CommandContext context,
      String caseId,
      List<JournalEntry> appended,
      List<JournalEntry> journal,
      Assessment after) {
    if (appended.stream().noneMatch(entry -> entry.event() instanceof CommentEvent)) {
      return;
    }
    for (CommentTask task : CommentTask.in(context.data().asCaseFile(caseId, journal), after)) {
      if (!task.person().equals(context.person())
          && appended.stream().anyMatch(entry -> causes(entry, task))) {
        MailEnqueuer.of(context.request())
            .enqueue(
                List.of(task.person()),
                MailKind.YOURS,
                caseId,
                key(task),
                Long.toString(task.round()));
      }
    }
  }

  private static boolean causes(JournalEntry entry, CommentTask task) {
    return task.kind() == CommentTask.Kind.COMMENT
        ? entry.sequence() == task.round()
        : entry.event() instanceof CommentEvent.DraftCommented comment
            && comment.review().equals(task.review())
            && comment.document().equals(task.document());
  }

  private static String key(CommentTask task) {
    return KEY_PREFIX + task.round();
  }

  static boolean handles(String about) {
    return about.startsWith(KEY_PREFIX);
  }

  /** Returns empty if the task is no longer the recipient's. */
  static Optional<MailItem> render(OutboxRow row, LoadedCase loaded) {
    return CommentTask.in(loaded.caseFile(), loaded.assessment()).stream()
        .filter(task -> task.person().equals(row.person()) && key(task).equals(row.about()))
        .findFirst()
        .map(CommentNotifier::item);
  }

  private static MailItem item(CommentTask task) {
    return MailItem.of(
        MailKind.YOURS,
        "Action needed: " + task.name() + " (" + task.reference() + ")",
        task.closes()
            .map(
                day ->
                    "A draft for case "
                        + task.reference()
                        + " is ready for your comments. Please reply by "
                        + MailDates.full(day)
                        + ", even if you have none. The draft is unpublished and confidential.")
            .orElse("There are comments on your draft for case " + task.reference() + "."),
        MailItem.Link.to(
            task.closes().isPresent()
                ? "Read the draft and comment"
                : "Read and answer the comments",
            "cases",
            task.reference(),
            "reviews",
            task.review(),
            "documents",
            task.document()));
  }
}
