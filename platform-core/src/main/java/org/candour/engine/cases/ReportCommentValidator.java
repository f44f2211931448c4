package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.reports.ReportStatus;

/**
 * Validates a round of comments on the report that is written in Candour.
 *
 * @param shared has the rules that apply to any draft
 */
record ReportCommentValidator(CommentValidator shared, ReviewStatus review) {
  private static final Reason SIGNED_OFF =
      Reason.integrity("version", "This report has been signed off, so comments have closed.")
          .withRemedy("If something needs correcting, tell the business unit.");

  void validate(CommentEvent event) {
    if (review.type().report().isEmpty()) {
      refuse(Reason.integrity("document", "This review has no report."));
      return;
    }
    Comments comments = Comments.onReport(review.review(), shared.caseFile().journal());
    if (event instanceof CommentEvent.DraftCirculated round) {
      validateCirculation(round, comments);
    } else if (event instanceof CommentEvent.DraftCommented comment) {
      validateComment(comment, comments);
    } else if (!(event instanceof CommentEvent.CommentAnswered answer)) {
      refuse(
          Reason.integrity(
              "document", "This report cannot be sent to agencies to check its facts."));
    } else if (isBusinessUnit() || signers().contains(shared.person())) {
      shared.validateAnswer(answer, comments);
    } else {
      refuse(
          Reason.authority(
              "Only the business unit and the signer can answer comments on the report."));
    }
  }

  private void validateCirculation(CommentEvent.DraftCirculated round, Comments comments) {
    if (!isBusinessUnit()) {
      refuse(Reason.authority("Only the business unit can send the report for comment."));
    } else if (isSignedOff()) {
      refuse(SIGNED_OFF.withRemedy("Change the report first."));
    } else if (round.version() != comments.nextVersion()) {
      refuse(
          Reason.integrity(
              "version", "The next version is number " + comments.nextVersion() + "."));
    } else if (commenters().isEmpty()) {
      refuse(
          Reason.integrity("bodies", "No one in the deciding group can read this report yet.")
              .withRemedy("Put the case on the agenda of their meeting first."));
    }
    shared.validateRequest(round, round.closes());
  }

  private void validateComment(CommentEvent.DraftCommented comment, Comments comments) {
    Optional<Comments.Round> round =
        comments.rounds().stream()
            .filter(found -> found.event().version() == comment.version())
            .findFirst();
    if (round.isEmpty() || !(isBusinessUnit() || commenters().contains(shared.person()))) {
      refuse(Reason.authority("That version has not been sent to you for comment."));
    } else if (isSignedOff()) {
      refuse(SIGNED_OFF);
    } else {
      comment.agency().ifPresent(shared::validateAgency);
      shared.validateText(comment, comments.hasReplied(shared.person(), comment.version()));
      shared.flagIfLate(round.get().event().closes());
    }
  }

  private List<PersonId> commenters() {
    return shared
        .readership()
        .reportCommenters(
            shared.caseFile(),
            shared.context().assessment(),
            review,
            review.type().report().orElseThrow());
  }

  private List<PersonId> signers() {
    return shared
        .readership()
        .reportSigners(
            shared.caseFile(),
            shared.context().assessment(),
            review,
            review.type().report().orElseThrow());
  }

  private boolean isSignedOff() {
    return ReportStatus.of(review.review(), shared.caseFile().journal()).state()
        == ReportStatus.State.SIGNED_OFF;
  }

  private boolean isBusinessUnit() {
    return shared.context().isBusinessUnit();
  }

  private void refuse(Reason reason) {
    shared.result().addViolation(reason);
  }
}
