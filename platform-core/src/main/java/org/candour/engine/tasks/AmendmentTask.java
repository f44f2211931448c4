package org.candour.engine.tasks;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.OwnerVacancyCheck;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.validation.Authority;

/**
 * Derives the author's task of amending a report, when an outside body has asked for changes. The
 * step that wrote the report stays complete, so it has no task of its own.
 */
public final class AmendmentTask {
  private AmendmentTask() {}

  private record Request(ReviewDocument report, StepStatus reply) {}

  private static Optional<Request> request(
      ReviewStatus review, List<JournalEntry> journal, LocalDate today) {
    if (review.ended().isPresent() || OutsideApproval.in(review.type()).isEmpty()) {
      return Optional.empty();
    }
    return review.steps().stream()
        .filter(step -> PublicationRules.of(step.step()).isPresent())
        .map(step -> new PublicationChecklist(review, step, today))
        .flatMap(
            checklist ->
                checklist
                    .reportToAmend(journal)
                    .flatMap(
                        report ->
                            checklist
                                .requestToAmend(journal)
                                .map(reply -> new Request(report, reply)))
                    .stream())
        .filter(
            request ->
                review.step(request.report().step().id()).filter(StepStatus::isDone).isPresent())
        .findFirst();
  }

  /** Returns the reply that asks for a document to be amended, until that is signed off. */
  public static Optional<StepStatus> replyAbout(
      ReviewDocument document, ReviewStatus review, List<JournalEntry> journal, LocalDate today) {
    return request(review, journal, today)
        .filter(request -> request.report().id().equals(document.id()))
        .map(Request::reply);
  }

  /** Returns the report that a task is to amend; empty for any other task. */
  public static Optional<ReviewDocument> reportOf(
      Task task, Assessment assessment, List<JournalEntry> journal) {
    return assessment
        .review(task.review())
        .flatMap(review -> request(review, journal, LondonTime.dayOf(assessment.about())))
        .map(Request::report)
        .filter(report -> report.step().id().equals(task.step()));
  }

  /** The business unit has its own task, which also serves if the author has left. */
  static Optional<Task> of(CaseFile caseFile, Assessment assessment, ReviewStatus review) {
    return request(review, caseFile.journal(), LondonTime.dayOf(assessment.about()))
        .filter(request -> hasAuthorOutsideUnit(request.report(), caseFile, assessment, review))
        .filter(request -> !hasNewVersion(request, ReviewDocuments.of(review, caseFile.journal())))
        .map(
            request ->
                new Task(
                    review.review(),
                    request.report().step().id(),
                    Task.Kind.DO,
                    TaskOwner.of(request.report().step().owner()),
                    "Amend the report, as “" + request.reply().step().name() + "” asks",
                    Task.Timing.undated(request.reply().met().orElseThrow().day()),
                    Task.Rank.FIRST));
  }

  private static boolean hasNewVersion(Request request, ReviewDocuments documents) {
    Optional<DocumentVersion> latest = documents.latest(request.report().id(), Optional.empty());
    return latest.isPresent() && !latest.equals(documents.issued(request.report()));
  }

  private static boolean hasAuthorOutsideUnit(
      ReviewDocument report, CaseFile caseFile, Assessment assessment, ReviewStatus review) {
    Framework framework = caseFile.frameworkOf(review).orElseThrow();
    Authority authority = caseFile.authorityAt(assessment.about());
    return report.step().owner() instanceof Owner.HolderOf holder
        && !framework.businessUnitPosts().contains(holder.post())
        && new OwnerVacancyCheck(authority.seats(framework, assessment.facts()), authority.day())
            .in(new ReviewRoles(caseFile, review))
            .vacancyMessage(holder.code())
            .isEmpty();
  }
}
