package org.candour.deploy.simulation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.tasks.FactCheckTasks;

/** Attaches a review's documents, and comments on their drafts. */
record DocumentWork(Visit visit) {

  /** Attaches each document that the step needs, and a new version of one that was sent back. */
  void attach(String option, Optional<String> agency) {
    // A review that came with its report already sent has no task to prepare another.
    if (SendingRule.refusal(visit.review(), visit.task().step(), visit.view().history())
        .isPresent()) {
      upload(Optional.of(ReviewDocument.OUTSIDE_REPORT), Optional.empty());
    }
    for (PathwayQuestion question : visit.step().questions()) {
      if (question.isDocument()
          && question.rule().isPresent()
          && question.applies(option, visit.facts())) {
        ReviewDocument document =
            ReviewDocument.find(visit.review().type(), question.field().id()).orElseThrow();
        Visit now = visit.reloaded();
        ReviewDocuments documents = ReviewDocuments.of(now.review(), now.view().history());
        if (document.isOnFormOf(visit.step().id())
            && (documents.latest(document.id(), agency).isEmpty()
                || documents.sentBack(document).isPresent())) {
          upload(document.step().id(), Optional.of(document.id()), agency);
          circulate(document);
        }
      }
    }
  }

  /** Attaches a document that was written outside the service, as a refused publication advises. */
  void attachEarlier(String id) {
    ReviewDocument document = ReviewDocument.find(visit.review().type(), id).orElseThrow();
    ReviewDocuments documents = ReviewDocuments.of(visit.review(), visit.view().history());
    if (documents.latest(id, Optional.empty()).isEmpty()
        && documents.signOffs(id).stream().anyMatch(StepStatus::doneOutside)) {
      upload(document.step().id(), Optional.of(id), Optional.empty());
    }
  }

  FileView upload(Optional<String> document, Optional<String> agency) {
    return upload(visit.task().step(), document, agency);
  }

  private FileView upload(String step, Optional<String> document, Optional<String> agency) {
    AttachmentTarget target =
        new AttachmentTarget.InCase(
            visit.reference(),
            Optional.of(new ReviewStepKey(visit.task().review(), step)),
            agency,
            document);
    String text = Answers.TEXT + " " + visit.dice().between(0, 999);
    return Attempts.result(visit.world().attach(visit.user(), target, "paper.txt", text));
  }

  private void circulate(ReviewDocument document) {
    if (document.rules().commentsFrom().isEmpty() || !visit.dice().oneIn(3)) {
      return;
    }
    DocumentView view = view(document.id());
    if (view.canCirculate()) {
      execute(
          new CommentCommand.CirculateDraft(
              view.review(),
              document.id(),
              view.latest().orElseThrow().version().number(),
              document.rules().commentsFrom().subList(0, 1),
              visit.today().plusDays(5),
              ""));
    }
    if (!view.factCheck().agencies().isEmpty()) {
      execute(
          new CommentCommand.ProposeFactCheck(
              view.review(),
              document.id(),
              view.latest().orElseThrow().version().number(),
              view.factCheck().agencies().subList(0, 1),
              visit.today().plusDays(5),
              ""));
    }
  }

  String confirmFactCheck() {
    DocumentView view = view(FactCheckTasks.documentOf(visit.task()));
    List<String> agencies =
        view.factCheck().proposed().orElseThrow().event().agencies().stream()
            .filter(view.factCheck().agencies()::contains)
            .toList();
    if (agencies.isEmpty() || visit.dice().oneIn(4)) {
      execute(
          new CommentCommand.DeclineFactCheck(view.review(), view.document().id(), Answers.TEXT));
      return "declined";
    }
    execute(
        new CommentCommand.SendFactCheck(
            view.review(),
            view.document().id(),
            view.latest().orElseThrow().version().number(),
            agencies,
            visit.today().plusDays(5),
            ""));
    return "sent";
  }

  String checkFacts() {
    return comment(view(FactCheckTasks.documentOf(visit.task())));
  }

  String comment() {
    return comment(view(visit.task().step()));
  }

  private String comment(DocumentView view) {
    boolean nothing = visit.dice().oneIn(2);
    Attempts.firstAccepted(
        view.toCommentOn().stream().sorted(Comparator.reverseOrder()).toList(),
        version ->
            execute(
                new CommentCommand.CommentOnDraft(
                    view.review(),
                    view.document().id(),
                    version,
                    Optional.empty(),
                    nothing,
                    "",
                    nothing ? "" : Answers.TEXT)));
    return nothing ? "no comments" : "commented";
  }

  String answerComments() {
    DocumentView view = view(visit.task().step());
    view.comments().stream()
        .filter(Comments.Comment::awaitsAnswer)
        .forEach(
            comment ->
                execute(
                    new CommentCommand.AnswerComment(
                        view.review(),
                        visit.task().step(),
                        comment.entry().sequence(),
                        visit.dice().oneIn(2),
                        Answers.TEXT)));
    return "answered";
  }

  private DocumentView view(String document) {
    return visit
        .casework()
        .documents()
        .view(visit.user(), visit.reference())
        .flatMap(all -> all.find(visit.task().review(), document))
        .orElseThrow(() -> new Attempts.Refusal("The document's page is not found."));
  }

  private void execute(CommentCommand command) {
    visit.submit(visit.casework().documents()::execute, command);
  }
}
