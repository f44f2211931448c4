package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.rule.Sentence;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.ReportTask;

/** Emails the person who has to sign off a review's report, or make the chair's changes to it. */
public final class ReportNotifier {

  private static final String KEY_PREFIX = "report#";

  private static final String RELEASE_PREFIX = KEY_PREFIX + "release#";

  private static final String SECTIONS = KEY_PREFIX + "sections#";

  private ReportNotifier() {}

  /** Queues an email for each submission or request for changes that assigns another person. */
  public static void enqueue(
      CommandContext context,
      String caseId,
      List<JournalEntry> appended,
      List<JournalEntry> journal) {
    for (JournalEntry entry : appended) {
      if (entry.event() instanceof PublicationEvent event) {
        MailEnqueuer.of(context.request())
            .enqueue(
                ReleaseStatus.of(event.review(), event.step(), journal)
                    .assignee()
                    .filter(
                        person ->
                            !person.equals(context.person())
                                && !(event instanceof PublicationEvent.ReleaseKept))
                    .stream()
                    .toList(),
                MailKind.YOURS,
                caseId,
                RELEASE_PREFIX + event.review(),
                Long.toString(entry.sequence()));
      }
      if (entry.event() instanceof ReportEvent.ReportSectionRequested request) {
        MailEnqueuer.of(context.request())
            .enqueue(
                Stream.of(request.author())
                    .filter(person -> !person.equals(context.person()))
                    .toList(),
                MailKind.YOURS,
                caseId,
                SECTIONS,
                Long.toString(entry.sequence()));
      } else if (entry.event() instanceof ReportEvent event
          && !(event instanceof ReportEvent.ReportSectionSaved)
          && !(event instanceof ReportEvent.ReportTextChecked)) {
        MailEnqueuer.of(context.request())
            .enqueue(
                ReportStatus.of(event.review(), journal)
                    .assignee()
                    .filter(person -> !person.equals(context.person()))
                    .stream()
                    .toList(),
                MailKind.YOURS,
                caseId,
                KEY_PREFIX + event.review(),
                Long.toString(entry.sequence()));
      }
    }
  }

  static boolean handles(String about) {
    return about.startsWith(KEY_PREFIX);
  }

  /** Returns empty if the report no longer awaits the recipient. */
  static Optional<MailItem> render(OutboxRow row, String reference, LoadedCase loaded) {
    if (row.about().equals(SECTIONS)) {
      return sectionsItem(
          ReportTask.ofSections(loaded.assessment(), loaded.journal().entries(), row.person()));
    }
    if (row.about().startsWith(RELEASE_PREFIX)) {
      return ReportTask.ofReleases(
              reference,
              loaded.assessment(),
              loaded.journal().entries(),
              row.about().substring(RELEASE_PREFIX.length()),
              row.person())
          .stream()
          .findFirst()
          .map(ReportNotifier::releaseItem);
    }
    String review = row.about().substring(KEY_PREFIX.length());
    return ReportTask.of(
            reference, loaded.assessment(), loaded.journal().entries(), review, row.person())
        .map(ReportNotifier::item);
  }

  private static Optional<MailItem> sectionsItem(List<ReportTask> tasks) {
    List<String> sections =
        tasks.stream()
            .map(
                task ->
                    task.report()
                        + task.dueDate().map(day -> " by " + MailDates.full(day)).orElse(""))
            .toList();
    return tasks.stream()
        .findFirst()
        .map(
            task ->
                MailItem.of(
                    MailKind.YOURS,
                    "Action needed: write your part of a report (" + task.reference() + ")",
                    "Please write "
                        + Sentence.and(sections)
                        + ". Do not name or describe any child, adult or family.",
                    MailItem.Link.to(
                        "Open the report",
                        "cases",
                        task.reference(),
                        "reviews",
                        task.review(),
                        "report")));
  }

  private static MailItem releaseItem(ReportTask task) {
    return MailItem.of(
        MailKind.YOURS,
        "Action needed: " + task.name() + " (" + task.reference() + ")",
        "The publication for case "
            + task.reference()
            + switch (task.kind()) {
              case PUBLISH -> " has been confirmed by a second person.";
              case CHANGE_PUBLICATION -> " has been returned to you for changes.";
              default -> " needs a second person to check it before it is released.";
            },
        MailItem.Link.to("Open the publication", "cases", task.reference(), "publication"));
  }

  private static MailItem item(ReportTask task) {
    boolean signOff = task.kind() == ReportTask.Kind.SIGN_OFF;
    return MailItem.of(
        MailKind.YOURS,
        "Action needed: " + task.name() + " (" + task.reference() + ")",
        "The "
            + task.report()
            + " for case "
            + task.reference()
            + (signOff
                ? " is ready for you to sign off."
                : " has been returned to you for changes.")
            + task.dueDate()
                .map(day -> " It is due to be sent by " + MailDates.full(day) + ".")
                .orElse(""),
        MailItem.Link.to(
            signOff
                ? "Read the report, then sign it off or ask for changes"
                : "Read the comments and revise the report",
            "cases",
            task.reference(),
            "reviews",
            task.review(),
            "report"));
  }
}
