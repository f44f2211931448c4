package org.candour.engine.tasks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Commission;
import org.candour.engine.documents.Gaps;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.documents.ReviewDocuments.LaterVersion;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.reports.PeriodReportStatus;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.reports.SignedVersion;
import org.candour.engine.retention.RetentionStatus;

/**
 * Derives the tasks that are given to a person by name: on reports, publications, drafts and
 * written requests.
 */
record DocumentTasks(CaseFile caseFile, Assessment assessment) {

  /** The step of a task on a review's report. */
  private static final String REPORT = "report";

  List<Task> all() {
    List<Task> tasks = new ArrayList<>();
    assessment.reviews().stream()
        .filter(review -> report(review).isEmpty())
        .forEach(
            review -> missingReport(review).or(() -> correction(review)).ifPresent(tasks::add));
    requested().forEach(request -> tasks.add(request.task()));
    if (!assessment.findings().isEmpty()) {
      assessment.reviews().forEach(review -> tasks.addAll(laterSignOffs(review)));
    }
    return tasks;
  }

  /** Asks each signer, in the policy's order, for a version that came after their sign-off. */
  private List<Task> laterSignOffs(ReviewStatus review) {
    List<LaterVersion> all =
        new ReviewDocuments(review, caseFile.journal().known()).laterVersions();
    return all.stream()
        .filter(later -> assessment.findings().contains(later.finding()))
        .filter(later -> all.stream().noneMatch(first -> comesBefore(review, first, later)))
        .map(later -> signOff(review, later))
        .toList();
  }

  private static boolean comesBefore(ReviewStatus review, LaterVersion first, LaterVersion second) {
    return first.document().id().equals(second.document().id())
        && review.type().precedes(first.step().step().id(), second.step().step().id());
  }

  /** A group may have to meet again, so the business unit is sent to all that the step offers. */
  private Task signOff(ReviewStatus review, LaterVersion later) {
    TaskOwner owner =
        later.step().takenBy(assessment.facts()).map(TaskOwner::of).orElse(TaskOwner.BUSINESS_UNIT);
    String version =
        "version %d of “%s”".formatted(later.version().number(), later.document().name());
    return RequestedTask.of(
            caseFile.journal().find(later.version().sequence()).orElseThrow().entry(),
            new ReviewStepKey(review.review(), later.step().step().id()),
            owner.isBusinessUnit() ? Task.Kind.RECHECK : Task.Kind.APPROVE,
            owner,
            owner.isBusinessUnit() ? "Have " + version + " signed off" : "Sign off " + version,
            Optional.empty())
        .task();
  }

  List<RequestedTask> requested() {
    if (RetentionStatus.ended(caseFile.journal()).isPresent()) {
      return List.of();
    }
    List<RequestedTask> tasks = new ArrayList<>();
    assessment.reviews().forEach(review -> report(review).ifPresent(tasks::add));
    ReleaseStatus.all(caseFile.journal())
        .forEach(release -> release(release).ifPresent(tasks::add));
    tasks.addAll(sections());
    if (assessment.closure().isEmpty()) {
      assessment.reviews().forEach(review -> tasks.addAll(writtenRequests(review)));
      tasks.addAll(CommentTasks.in(caseFile, assessment));
    }
    return tasks;
  }

  private Optional<RequestedTask> report(ReviewStatus review) {
    ReportStatus status = ReportStatus.of(review.review(), caseFile.journal());
    if (status.assignee().isEmpty() || assessment.closure().isPresent()) {
      return Optional.empty();
    }
    boolean signs = status.awaitedChair().isPresent();
    return review
        .type()
        .report()
        .map(
            template ->
                RequestedTask.of(
                    status.response().or(status::submission).orElseThrow(),
                    new ReviewStepKey(review.review(), REPORT),
                    signs ? Task.Kind.SIGN_OFF_REPORT : Task.Kind.CHANGE_REPORT,
                    TaskOwner.of(
                        status.assignee().orElseThrow(), signs ? "the signer" : "the author"),
                    (signs ? "Sign off the " : "Make the chair’s changes to the ")
                        + template.nameInSentence(),
                    SendingRule.dueDate(review, template)
                        .map(Task.Due::endOf)
                        .or(() -> resendingTarget(review))));
  }

  private Optional<Task.Due> resendingTarget(ReviewStatus review) {
    ResendingTarget target = new ResendingTarget(caseFile, review);
    return review.sendingSteps().flatMap(step -> target.of(step).stream()).findFirst();
  }

  /** Recording a report as sent does not end the task of preparing and sending it. */
  private Optional<Task> missingReport(ReviewStatus review) {
    List<StepStatus> sending = review.sendingSteps().toList();
    if (sending.stream().anyMatch(ReviewProgress::isActionable)) {
      return Optional.empty(); // that step has the task
    }
    return sending.stream()
        .filter(step -> Gaps.lacksReport(review, step, caseFile.journal()))
        .findFirst()
        .filter(
            step ->
                assessment.closure().isEmpty()
                    && RetentionStatus.ended(caseFile.journal()).isEmpty())
        .map(
            step ->
                new TaskFactory(review, step)
                    .task(
                        Task.Kind.PREPARE_REPORT,
                        TaskOwner.BUSINESS_UNIT,
                        (SendingRule.isSignedOff(review, caseFile.journal())
                                ? "Send the signed "
                                : "Prepare or attach the ")
                            + review.type().report().orElseThrow().nameInSentence()));
  }

  /** Asks for a report to be sent again, once a correction to it has been signed off. */
  private Optional<Task> correction(ReviewStatus review) {
    return review
        .sendingSteps()
        .filter(step -> SendingRule.hasCorrectionToSend(review, step, caseFile.journal()))
        .findFirst()
        .filter(
            step ->
                assessment.closure().isEmpty()
                    && RetentionStatus.ended(caseFile.journal()).isEmpty())
        .map(
            step -> {
              SignedVersion signed =
                  SignedVersion.current(review, caseFile.journal()).orElseThrow();
              return RequestedTask.of(
                      signed.signOff(),
                      new ReviewStepKey(review.review(), step.step().id()),
                      Task.Kind.PREPARE_REPORT,
                      TaskOwner.BUSINESS_UNIT,
                      "Send the corrected " + review.type().report().orElseThrow().nameInSentence(),
                      Optional.of(new ResendingTarget(caseFile, review).after(signed.signedOn())))
                  .task();
            });
  }

  /** A publication takes the place of its step's task, so it keeps that step's date. */
  private Optional<RequestedTask> release(ReleaseStatus release) {
    if (release.assignee().isEmpty()) {
      return Optional.empty();
    }
    return assessment
        .step(release.key().review(), release.key().step())
        .filter(
            step ->
                step.state() != StepStatus.State.NOT_ASKED
                    && step.state() != StepStatus.State.WAITS)
        .flatMap(
            step ->
                release(release, assessment.review(release.key().review()).orElseThrow(), step));
  }

  private Optional<RequestedTask> release(
      ReleaseStatus release, ReviewStatus review, StepStatus step) {
    JournalEntry submission = release.submission().orElseThrow();
    if (new PublicationChecklist(review, step, LondonTime.dayOf(assessment.about()))
        .requestToAmend(caseFile.journal())
        .flatMap(StepStatus::sequence)
        .filter(asked -> asked > submission.sequence())
        .isPresent()) {
      return Optional.empty(); // the step's own task asks for the amendment
    }
    boolean outdated = release.isOutdated(review, caseFile.journal());
    String name =
        switch (release.stage()) {
          case CONFIRMED -> "Release the confirmed publication";
          case CHANGES_REQUESTED -> "Make the requested changes to the publication";
          default -> "Check and confirm the publication";
        };
    TaskOwner owner =
        outdated || release.response().isPresent()
            ? TaskOwner.of(submission.metadata().by().person(), "the publisher")
            : TaskOwner.of(release.assignee().orElseThrow(), "the second checker");
    return Optional.of(
        RequestedTask.of(
                release.response().orElse(submission),
                release.key(),
                Task.Kind.RELEASE,
                owner,
                outdated ? "Prepare the publication again" : name,
                TaskFactory.due(step.due()))
            .notBefore(
                TaskFactory.opens(step)
                    .filter(day -> !outdated && release.stage() == ReleaseStatus.Stage.CONFIRMED)));
  }

  private List<RequestedTask> writtenRequests(ReviewStatus review) {
    List<Commission.Request> requests =
        Commission.in(caseFile.journal(), review.review()).unanswered();
    if (requests.isEmpty()) {
      return List.of();
    }
    ReviewRoles roles = new ReviewRoles(caseFile, review);
    return roles
        .post()
        .filter(post -> !roles.holdings(post).isEmpty())
        .map(post -> TaskOwner.of(new Owner.HolderOf(post, "reviewer")))
        .stream()
        .flatMap(reviewer -> requests.stream().map(request -> reply(review, reviewer, request)))
        .toList();
  }

  private RequestedTask reply(ReviewStatus review, TaskOwner reviewer, Commission.Request request) {
    return RequestedTask.of(
        caseFile.journal().find(request.asked().place()).orElseThrow().entry(),
        new ReviewStepKey(review.review(), "request " + request.asked().place()),
        Task.Kind.ANSWER_REQUEST,
        reviewer,
        "Reply to a written request",
        request.by().map(Task.Due::endOf));
  }

  private List<RequestedTask> sections() {
    return PeriodReportStatus.of(assessment, caseFile.journal()).stream()
        .flatMap(
            report ->
                report.template().sections().stream()
                    .flatMap(
                        section ->
                            report
                                .outstanding(section.id())
                                .map(request -> section(section, request))
                                .stream()))
        .toList();
  }

  private RequestedTask section(
      PeriodReportTemplate.Section section, ReportEvent.ReportSectionRequested request) {
    JournalEntry cause =
        caseFile.journal().stream()
            .filter(
                entry ->
                    entry.event() instanceof ReportEvent.ReportSectionRequested asked
                        && asked.section().equals(section.id()))
            .reduce((earlier, later) -> later)
            .orElseThrow();
    return RequestedTask.of(
        cause,
        new ReviewStepKey(request.review(), section.id()),
        Task.Kind.WRITE_SECTION,
        TaskOwner.of(request.author(), "the section’s author"),
        "Write the report section “" + section.name() + "”",
        Optional.of(Task.Due.endOf(request.due())));
  }
}
