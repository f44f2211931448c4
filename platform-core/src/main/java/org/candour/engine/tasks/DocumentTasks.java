package org.candour.engine.tasks;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Commission;
import org.candour.engine.documents.CommentTask;
import org.candour.engine.documents.Gaps;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.ReportTask;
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
    assessment
        .reviews()
        .forEach(review -> report(review).or(() -> missingReport(review)).ifPresent(tasks::add));
    ReleaseStatus.all(caseFile.journal())
        .forEach(release -> release(release).map(this::withDateOfStep).ifPresent(tasks::add));
    tasks.addAll(sections());
    assessment.reviews().forEach(review -> tasks.addAll(writtenRequests(review)));
    CommentTask.in(caseFile, assessment).forEach(task -> tasks.add(comments(task)));
    return tasks;
  }

  private Optional<Task> report(ReviewStatus review) {
    return ReportStatus.of(review.review(), caseFile.journal())
        .assignee()
        .flatMap(
            person ->
                ReportTask.of("", assessment, caseFile.journal(), review.review(), person)
                    .map(
                        task ->
                            task.kind() == ReportTask.Kind.SIGN_OFF
                                ? of(
                                    task,
                                    REPORT,
                                    Task.Kind.SIGN_OFF_REPORT,
                                    TaskOwner.of(person, "the signer"),
                                    ReportEvent.class)
                                : of(
                                    task,
                                    REPORT,
                                    Task.Kind.CHANGE_REPORT,
                                    TaskOwner.of(person, "the author"),
                                    ReportEvent.class)));
  }

  /** Recording a report as sent does not end the task of preparing it. */
  private Optional<Task> missingReport(ReviewStatus review) {
    List<StepStatus> sending =
        review.type().report().stream()
            .flatMap(report -> report.sentAt().stream())
            .flatMap(id -> review.step(id).stream())
            .toList();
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
                        "Prepare or attach the "
                            + review.type().report().orElseThrow().nameInSentence()));
  }

  private Optional<Task> release(ReleaseStatus release) {
    return release
        .assignee()
        .flatMap(
            person ->
                ReportTask.ofRelease("", assessment, caseFile.journal(), release)
                    .map(
                        task ->
                            of(
                                task,
                                release.key().step(),
                                Task.Kind.RELEASE,
                                TaskOwner.of(
                                    person,
                                    task.kind() == ReportTask.Kind.CONFIRM_PUBLICATION
                                        ? "the second checker"
                                        : "the publisher"),
                                PublicationEvent.class)));
  }

  /** A publication takes the place of its step's task, so it keeps that step's date. */
  private Task withDateOfStep(Task task) {
    return assessment
        .review(task.review())
        .flatMap(review -> review.step(task.step()))
        .flatMap(step -> TaskFactory.due(step.due()))
        .map(task::due)
        .orElse(task);
  }

  private List<Task> writtenRequests(ReviewStatus review) {
    List<Commission.Request> requests =
        Commission.in(caseFile.journal(), review.review()).unanswered();
    if (requests.isEmpty() || assessment.closure().isPresent()) {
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

  private static Task reply(ReviewStatus review, TaskOwner reviewer, Commission.Request request) {
    return new Task(
        review.review(),
        "request " + request.asked().place(),
        Task.Kind.ANSWER_REQUEST,
        reviewer,
        "Reply to a written request",
        new Task.Timing(
            request.asked().day(),
            Optional.empty(),
            request.by().map(day -> new Task.Due(LondonTime.endOf(day), false, ""))),
        Task.Rank.FIRST);
  }

  private List<Task> sections() {
    List<Task> tasks = new ArrayList<>();
    List<PersonId> authors =
        caseFile
            .journal()
            .active(ReportEvent.ReportSectionRequested.class)
            .map(ReportEvent.ReportSectionRequested::author)
            .distinct()
            .toList();
    for (PersonId author : authors) {
      int number = 0;
      for (ReportTask task : ReportTask.ofSections(assessment, caseFile.journal(), author)) {
        tasks.add(
            of(
                task,
                "section " + ++number,
                Task.Kind.WRITE_SECTION,
                TaskOwner.of(author, "its author"),
                ReportEvent.ReportSectionRequested.class));
      }
    }
    return tasks;
  }

  private Task of(
      ReportTask task,
      String step,
      Task.Kind kind,
      TaskOwner owner,
      Class<? extends JournalEvent> cause) {
    return new Task(
        task.review(),
        step,
        kind,
        owner,
        task.name(),
        timing(cause, task.dueDate()),
        Task.Rank.FIRST);
  }

  private Task comments(CommentTask task) {
    boolean asked = task.kind() == CommentTask.Kind.COMMENT;
    return new Task(
        task.review(),
        task.document(),
        asked ? Task.Kind.COMMENT : Task.Kind.ANSWER_COMMENTS,
        TaskOwner.of(task.person(), asked ? "a member" : "the author"),
        task.name(),
        timing(CommentEvent.DraftCirculated.class, task.closes()),
        Task.Rank.FIRST);
  }

  private Task.Timing timing(Class<? extends JournalEvent> cause, Optional<LocalDate> due) {
    Instant since =
        caseFile.journal().stream()
            .filter(entry -> cause.isInstance(entry.event()))
            .map(entry -> entry.metadata().recorded())
            .max(Comparator.naturalOrder())
            .orElseGet(assessment::about);
    return new Task.Timing(
        LondonTime.dayOf(since),
        Optional.empty(),
        due.map(day -> new Task.Due(LondonTime.endOf(day), false, "")));
  }
}
