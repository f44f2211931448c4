package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.FactCheckTasks;
import org.candour.engine.tasks.RequestedTask;
import org.candour.engine.tasks.Task;

/** Words a task on a report, a publication or a draft, while it is still the recipient's. */
record DocumentMailRenderer(String reference, LoadedCase loaded) {
  private static final String REPORT = "report#";
  private static final String COMMENTS = "comments#";

  /** Returns a task's key in the outbox. Tasks that share one are worded together. */
  static String outboxKey(RequestedTask request) {
    Task task = request.task();
    return switch (task.kind()) {
      case SIGN_OFF_REPORT, CHANGE_REPORT -> REPORT + task.review();
      case RELEASE -> REPORT + "release#" + task.review();
      case WRITE_SECTION -> REPORT + "sections#";
      case COMMENT, ANSWER_COMMENTS, SEND_FACT_CHECK -> COMMENTS + request.cause().sequence();

      case ANSWER_REQUEST -> ReviewerNotifier.outboxKey(request.cause().sequence());
      default -> throw new IllegalArgumentException("Not a task on a document: " + task.kind());
    };
  }

  static boolean handles(String about) {
    return about.startsWith(REPORT) || about.startsWith(COMMENTS);
  }

  Optional<MailItem> render(OutboxRow row) {
    CaseTasks all = new CaseTasks(loaded.caseFile(), loaded.assessment());
    List<Task> tasks =
        all.requested().stream()
            .filter(request -> !request.task().kind().isFollowUp()) // TaskMailRenderer words those
            .filter(request -> outboxKey(request).equals(row.about()))
            .map(RequestedTask::task)
            .filter(task -> all.isFor(task, row.person()))
            .toList();
    return tasks.stream()
        .findFirst()
        .map(
            task ->
                switch (task.kind()) {
                  case WRITE_SECTION -> sections(tasks);
                  case RELEASE -> release(task);
                  case COMMENT, ANSWER_COMMENTS -> comments(task);
                  case SEND_FACT_CHECK -> factCheck(task);
                  default -> report(task);
                });
  }

  private MailItem sections(List<Task> tasks) {
    PeriodReportTemplate template = PeriodReportTemplate.of(type(tasks.get(0))).orElseThrow();
    List<String> sections =
        tasks.stream()
            .map(
                task ->
                    "“"
                        + template.section(task.step()).orElseThrow().name()
                        + "” by "
                        + MailDates.full(task.lastDay().orElseThrow()))
            .toList();
    return item(
        "write your part of a report",
        "Please write "
            + Sentence.and(sections)
            + ". Do not name or describe any child, adult or family.",
        reportLink("Open the report", tasks.get(0)));
  }

  private MailItem release(Task task) {
    ReleaseStatus release =
        ReleaseStatus.of(task.review(), task.step(), loaded.caseFile().journal());
    ReviewStatus review = loaded.assessment().review(task.review()).orElseThrow();
    String state =
        release.isOutdated(review, loaded.caseFile().journal())
            ? " has files that can no longer be published."
            : switch (release.stage()) {
              case CONFIRMED -> " has been confirmed by a second person.";
              case CHANGES_REQUESTED -> " has been returned to you for changes.";
              default -> " needs a second person to check it before it is released.";
            };
    return item(
        task.name(),
        "The publication for case " + reference + state,
        MailItem.Link.to("Open the publication", "cases", reference, "publication"));
  }

  private MailItem report(Task task) {
    boolean signs = task.kind() == Task.Kind.SIGN_OFF_REPORT;
    return item(
        task.name(),
        "The "
            + type(task).report().orElseThrow().nameInSentence()
            + " for case "
            + reference
            + (signs ? " is ready for you to sign off." : " has been returned to you for changes.")
            + task.lastDay()
                .map(day -> " It is due to be sent by " + MailDates.full(day) + ".")
                .orElse(""),
        reportLink(
            signs
                ? "Read the report, then sign it off or ask for changes"
                : "Read the comments and revise the report",
            task));
  }

  private MailItem comments(Task task) {
    boolean asked = task.kind() == Task.Kind.COMMENT;
    boolean onReport = task.step().equals(CommentEvent.REPORT);
    return item(
        task.name(),
        asked
            ? "A draft for case "
                + reference
                + " is ready for your comments. Please reply by "
                + MailDates.full(task.lastDay().orElseThrow())
                + ", even if you have none. The draft is unpublished and confidential."
            : "There are comments on your draft for case " + reference + ".",
        MailItem.Link.to(
            asked ? "Read the draft and comment" : "Read and answer the comments",
            "cases",
            reference,
            "reviews",
            task.review(),
            onReport ? "report" : "documents",
            onReport ? "comments" : task.step()));
  }

  private MailItem factCheck(Task task) {
    return item(
        task.name(),
        "The author of a draft for case "
            + reference
            + " has asked you to send it to agencies, so that they can check its facts.",
        factCheckLink("Send the draft, or decline", reference, task));
  }

  static MailItem.Link factCheckLink(String text, String reference, Task task) {
    return MailItem.Link.to(
        text,
        "cases",
        reference,
        "reviews",
        task.review(),
        "documents",
        FactCheckTasks.documentOf(task));
  }

  private ReviewType type(Task task) {
    return loaded.assessment().review(task.review()).orElseThrow().type();
  }

  private MailItem.Link reportLink(String text, Task task) {
    return MailItem.Link.to(text, "cases", reference, "reviews", task.review(), "report");
  }

  private MailItem item(String action, String opening, MailItem.Link link) {
    return MailItem.of(
        MailKind.YOURS, "Action needed: " + action + " (" + reference + ")", opening, link);
  }
}
