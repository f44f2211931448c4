package org.candour.engine.reports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.retention.RetentionStatus;

/**
 * A report or publication that the caller has to approve, change or release.
 *
 * @param report the report's name, as used in a sentence
 * @param dueDate the last day for sending it to its recipient, if the framework sets one
 */
public record ReportTask(
    String reference, String review, String report, Kind kind, Optional<LocalDate> dueDate) {

  /** What the caller has to do. */
  public enum Kind {
    SIGN_OFF,
    MAKE_CHANGES,
    CONFIRM_PUBLICATION,
    CHANGE_PUBLICATION,
    PUBLISH,
    WRITE_SECTION
  }

  /** Returns the task's name, such as "Sign off the report". */
  public String name() {
    return switch (kind) {
      case SIGN_OFF -> "Sign off the " + report;
      case MAKE_CHANGES -> "Make the chair’s changes to the " + report;
      case CONFIRM_PUBLICATION -> "Check and confirm the " + report;
      case CHANGE_PUBLICATION -> "Make the requested changes to the " + report;
      case PUBLISH -> "Release the confirmed " + report;
      case WRITE_SECTION -> "Write the report section " + report;
    };
  }

  /** Whether the task is about publishing, rather than the report to an outside body. */
  public boolean isPublication() {
    return kind != Kind.SIGN_OFF && kind != Kind.MAKE_CHANGES && kind != Kind.WRITE_SECTION;
  }

  /** Returns the sections of a report on a period that a person has been asked to write. */
  public static List<ReportTask> ofSections(
      Assessment assessment, List<JournalEntry> journal, PersonId person) {
    Optional<PeriodReportStatus> report = PeriodReportStatus.of(assessment, journal);
    if (report.isEmpty()) {
      return List.of();
    }
    String reference = assessment.reference().orElse("");
    List<ReportTask> tasks = new ArrayList<>();
    for (PeriodReportTemplate.Section section : report.get().template().sections()) {
      String name = quoted(section);
      report
          .get()
          .outstanding(section.id())
          .filter(request -> request.author().equals(person))
          .map(
              request ->
                  new ReportTask(
                      reference,
                      request.review(),
                      name,
                      Kind.WRITE_SECTION,
                      Optional.of(request.due())))
          .ifPresent(tasks::add);
    }
    return List.copyOf(tasks);
  }

  /** Returns the id of the section that a task of this name asks for. */
  public static Optional<String> sectionOf(String taskName, PeriodReportTemplate template) {
    return template.sections().stream()
        .filter(section -> taskName.endsWith(quoted(section)))
        .map(PeriodReportTemplate.Section::id)
        .findFirst();
  }

  private static String quoted(PeriodReportTemplate.Section section) {
    return "“" + section.name() + "”";
  }

  /** Returns a person's tasks on the releases of a review. Does not check access. */
  public static List<ReportTask> ofReleases(
      String reference,
      Assessment assessment,
      List<JournalEntry> journal,
      String reviewId,
      PersonId person) {
    return ReleaseStatus.all(journal).stream()
        .filter(release -> release.key().review().equals(reviewId))
        .filter(release -> release.assignee().equals(Optional.of(person)))
        .flatMap(release -> ofRelease(reference, assessment, journal, release).stream())
        .toList();
  }

  /** Returns the task of the person who has a release, unless it is no longer needed. */
  public static Optional<ReportTask> ofRelease(
      String reference, Assessment assessment, List<JournalEntry> journal, ReleaseStatus release) {
    return isRequired(release, assessment) && RetentionStatus.ended(journal).isEmpty()
        ? Optional.of(
            new ReportTask(
                reference,
                release.key().review(),
                "publication",
                kindOf(release),
                Optional.empty()))
        : Optional.empty();
  }

  private static boolean isRequired(ReleaseStatus release, Assessment assessment) {
    return assessment
        .review(release.key().review())
        .flatMap(review -> review.step(release.key().step()))
        .filter(
            step ->
                step.state() != StepStatus.State.NOT_ASKED
                    && step.state() != StepStatus.State.WAITS)
        .isPresent();
  }

  private static Kind kindOf(ReleaseStatus release) {
    return switch (release.stage()) {
      case CONFIRMED -> Kind.PUBLISH;
      case CHANGES_REQUESTED -> Kind.CHANGE_PUBLICATION;
      default -> Kind.CONFIRM_PUBLICATION;
    };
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
        || assessment.closure().isPresent()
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
   * Empty once the {@link SendingRule} is met.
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
        .filter(template -> !SendingRule.isMet(review, journal))
        .filter(template -> ReportStatus.isDecided(review, template))
        .filter(template -> !wasSentOutside(review, template))
        .map(template -> verb + template.nameInSentence());
  }

  /**
   * Returns the last day for sending a report, while that is outstanding. A deadline outranks a
   * target.
   */
  public static Optional<LocalDate> dueDate(ReviewStatus review, ReportTemplate template) {
    return template.sentAt().stream()
        .flatMap(id -> review.step(id).stream())
        .flatMap(step -> step.due().stream())
        .filter(StepDeadline::isOpen)
        .filter(deadline -> deadline.dueBefore().isPresent())
        .min(Comparator.comparing(StepDeadline::target).thenComparing(StepDeadline.SOONEST))
        .flatMap(StepDeadline::dueBefore)
        .map(LondonTime::lastDay);
  }

  /** Whether the report went out before the review was added to the service. */
  public static boolean wasSentOutside(ReviewStatus review, ReportTemplate template) {
    return template.sentAt().stream()
        .flatMap(id -> review.step(id).stream())
        .anyMatch(StepStatus::doneOutside);
  }
}
