package org.candour.engine.reports;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.retention.RetentionStatus;

/**
 * A report that the caller has to sign off or change.
 *
 * @param report the report's name, as used in a sentence
 * @param dueDate the last day for sending it to its recipient, if the framework sets one
 */
public record ReportTask(
    String reference, String review, String report, Kind kind, Optional<LocalDate> dueDate) {

  /** What the caller has to do. */
  public enum Kind {
    SIGN_OFF,
    MAKE_CHANGES
  }

  /** Returns the task's name, such as "Sign off the report". */
  public String name() {
    return (kind == Kind.SIGN_OFF ? "Sign off the " : "Make the chair’s changes to the ") + report;
  }

  /** Returns the task that a person has on a review's report, if any. Does not check access. */
  public static Optional<ReportTask> of(
      String reference,
      Assessment assessment,
      List<JournalEntry> journal,
      String reviewId,
      PersonId person) {
    ReportStatus status = ReportStatus.of(reviewId, journal);
    if (!status.assignee().equals(Optional.of(person))
        || assessment.mistake().isPresent()
        || RetentionStatus.ended(journal).isPresent()) {
      return Optional.empty();
    }
    Kind kind = status.awaitedChair().isPresent() ? Kind.SIGN_OFF : Kind.MAKE_CHANGES;
    return assessment
        .review(reviewId)
        .flatMap(
            review ->
                review
                    .type()
                    .report()
                    .map(
                        template ->
                            new ReportTask(
                                reference,
                                reviewId,
                                template.nameInSentence(),
                                kind,
                                dueDate(review, template))));
  }

  /**
   * Returns the task, for any user, that must be done before a decided review's report is sent.
   * Empty once it is signed off.
   */
  public static Optional<String> outstanding(ReviewStatus review, List<JournalEntry> journal) {
    ReportStatus.State state = ReportStatus.of(review.review(), journal).state();
    String verb =
        switch (state) {
          case AWAITING_SIGN_OFF -> "Sign off the ";
          case CHANGES_REQUESTED -> "Make the chair’s changes to the ";
          case DRAFT, SIGNED_OFF -> "Prepare the ";
        };
    return review
        .type()
        .report()
        .filter(template -> state != ReportStatus.State.SIGNED_OFF)
        .filter(template -> ReportStatus.isDecided(review, template))
        .map(template -> verb + template.nameInSentence());
  }

  /** Returns the last day for sending a report, while that is outstanding. */
  public static Optional<LocalDate> dueDate(ReviewStatus review, ReportTemplate template) {
    return template.sentAt().stream()
        .flatMap(id -> review.step(id).stream())
        .flatMap(step -> step.due().stream())
        .filter(StepDeadline::isOpen)
        .flatMap(deadline -> deadline.dueBefore().stream())
        .min(Comparator.naturalOrder())
        .map(LondonTime::lastDay);
  }
}
