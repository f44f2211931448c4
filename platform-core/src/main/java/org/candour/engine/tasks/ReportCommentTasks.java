package org.candour.engine.tasks;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.ReportSigners;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.reports.ReportStatus;

/**
 * Derives the tasks of commenting on a review's report, and of answering the comments. They hold
 * nothing up, and end when the report is signed off or sent.
 */
record ReportCommentTasks(
    CaseFile caseFile, Assessment assessment, ReviewStatus review, ReportTemplate report) {
  List<RequestedTask> all() {
    Comments comments = Comments.onReport(review.review(), caseFile.journal());
    Optional<Comments.Round> latest = comments.latestRound().filter(round -> !hasEnded(round));
    if (latest.isEmpty()) {
      return List.of();
    }
    Comments.Round round = latest.get();
    LocalDate closes = round.event().closes();
    List<RequestedTask> tasks = new ArrayList<>();
    if (!LondonTime.dayOf(assessment.about()).isAfter(closes)) {
      for (PersonId person : new ReportSigners(caseFile, assessment, review, report).commenters()) {
        if (!comments.hasReplied(person, round.event().version())) {
          tasks.add(
              RequestedTask.of(
                  round.entry(),
                  key(),
                  Task.Kind.COMMENT,
                  TaskOwner.of(person, "a member"),
                  "Comment on the " + report.nameInSentence(),
                  Optional.of(Task.Due.endOf(closes))));
        }
      }
    }
    if (comments.unanswered() > 0) {
      tasks.add(
          RequestedTask.of(
              CommentTasks.lastCommentedOn(comments.sendings(), comments),
              key(),
              Task.Kind.ANSWER_COMMENTS,
              TaskOwner.of(round.entry().metadata().by().person(), "the author"),
              "Answer the comments on the " + report.nameInSentence(),
              Optional.empty()));
    }
    return tasks;
  }

  private boolean hasEnded(Comments.Round round) {
    return review.isSetAside()
        || ReportStatus.of(review.review(), caseFile.journal()).state()
            == ReportStatus.State.SIGNED_OFF
        || review
            .sendingSteps()
            .anyMatch(step -> step.sequence().orElse(0L) > round.entry().sequence());
  }

  private ReviewStepKey key() {
    return new ReviewStepKey(review.review(), CommentEvent.REPORT);
  }
}
