package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentRoles;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.FactChecks;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.UnknownIds;
import org.candour.engine.validation.ValidationResult;

/** Validates sending a draft for comment, a comment, and the author's answer to it. */
record CommentValidator(
    CaseContext context, CaseFile caseFile, Readership readership, ValidationResult result) {

  void validate(CommentEvent event) {
    Optional<ReviewStatus> review = context.review(event.review(), result);
    if (review.isPresent() && event.concernsReport()) {
      new ReportCommentValidator(this, review.get()).validate(event);
      return;
    }
    Optional<ReviewDocument> document =
        review.flatMap(found -> ReviewDocument.find(found.type(), event.document()));
    if (review.isEmpty() || document.isEmpty()) {
      result.addViolation(Reason.integrity("document", "This review has no such document."));
      return;
    }
    ReviewDocuments documents = ReviewDocuments.of(review.get(), caseFile.journal());
    DocumentRoles roles =
        DocumentRoles.of(caseFile, context.assessment(), review.get(), document.get());
    if (event instanceof CommentEvent.DraftCommented comment) {
      validateComment(comment, documents, roles);
    } else if (!roles.canManage(person())) {
      result.addViolation(
          Reason.authority(
              "Only "
                  + document.get().step().owner().displayText()
                  + " and the business unit can send this draft for comment, or answer comments on it."));
    } else if (event instanceof CommentEvent.DraftCirculated round) {
      validateCirculation(round, documents, document.get());
    } else if (event instanceof CommentEvent.CommentAnswered answer) {
      validateAnswer(answer, Comments.on(documents, event.document()));
    } else {
      if (event instanceof CommentEvent.FactCheckProposed proposed) {
        validateSending(proposed, proposed.version(), proposed.closes(), documents, document.get());
      } else if (event instanceof CommentEvent.DraftSentToAgency sent) {
        validateSending(sent, sent.version(), sent.closes(), documents, document.get());
      }
      new FactCheckValidator(
              context,
              caseFile,
              new FactChecks(documents, event.document()),
              document.get().rules(),
              result)
          .validate(event);
    }
  }

  PersonId person() {
    return context.proposal().by().person();
  }

  private void validateCirculation(
      CommentEvent.DraftCirculated round, ReviewDocuments documents, ReviewDocument document) {
    validateSending(round, round.version(), round.closes(), documents, document);
    if (round.bodies().isEmpty()) {
      result.addViolation(Reason.input("bodies", "Select who should comment."));
    } else if (!document.rules().commentsFrom().containsAll(round.bodies())) {
      result.addViolation(
          Reason.input("bodies", "The policy does not allow this draft to be sent to that group."));
    }
  }

  private void validateSending(
      CommentEvent event,
      int version,
      LocalDate closes,
      ReviewDocuments documents,
      ReviewDocument document) {
    Optional<DocumentVersion> latest = documents.latest(document.id(), Optional.empty());
    if (latest.isEmpty()) {
      result.addViolation(
          Reason.integrity("version", "“" + document.name() + "” has not been attached.")
              .withRemedy("Attach it first."));
    } else if (latest.get().number() != version) {
      result.addViolation(
          Reason.integrity(
              "version",
              "Only the latest version, number "
                  + latest.get().number()
                  + ", can be sent for comment."));
    }
    validateRequest(event, closes);
  }

  void validateRequest(CommentEvent event, LocalDate closes) {
    if (closes.isBefore(context.authority().day())) {
      result.addViolation(
          Reason.input("closes", "The last day for comments must be today or later."));
    }
    result.addViolation(
        NarrativeCheck.optional(event.answers(), CommentEvent.DraftCirculated.MESSAGE));
  }

  private void validateComment(
      CommentEvent.DraftCommented comment, ReviewDocuments documents, DocumentRoles roles) {
    Comments comments = Comments.on(documents, comment.document());
    FactChecks checks = new FactChecks(documents, comment.document());
    Optional<FactChecks.Check> check =
        comment
            .agency()
            .filter(agency -> context.isBusinessUnit() || context.worksFor(agency))
            .flatMap(agency -> checks.find(agency, comment.version()));
    Optional<LocalDate> asMember =
        comments.rounds().stream()
            .filter(round -> round.event().version() == comment.version())
            .filter(round -> context.isBusinessUnit() || roles.isAsked(person(), round))
            .map(round -> round.event().closes())
            .max(Comparator.naturalOrder());
    Optional<LocalDate> closes =
        check.filter(checks::isOpen).map(open -> open.event().closes()).or(() -> asMember);
    if (closes.isEmpty() && check.isPresent()) {
      result.addViolation(
          Reason.integrity("version", checks.whyClosed(comment.version()).orElseThrow())
              .withRemedy("If something needs correcting, tell the business unit."));
      return;
    }
    if (closes.isEmpty()) {
      result.addViolation(Reason.authority("That version has not been sent to you for comment."));
      return;
    }
    comment.agency().ifPresent(this::validateAgency);
    boolean agencyOwesReply =
        check.filter(checks::isOpen).filter(open -> !open.hasReplied()).isPresent();
    validateText(comment, !agencyOwesReply && comments.hasReplied(person(), comment.version()));
    if (comment.nothing()
        && asMember.isEmpty()
        && check.filter(FactChecks.Check::hasReplied).isPresent()
        && !comments.hasReplied(person(), comment.version())) {
      result.addViolation(
          Reason.integrity("version", "The agency has already replied on this version."));
    }
    flagIfLate(closes.get());
    if (documents
        .latest(comment.document(), Optional.empty())
        .filter(latest -> latest.number() > comment.version())
        .isPresent()) {
      result.note(Optional.empty(), "Version " + comment.version() + " had already been replaced.");
    }
  }

  void flagIfLate(LocalDate closes) {
    if (context.authority().day().isAfter(closes)) {
      result.flagLate("Comments closed on " + LondonTime.format(closes) + ".");
    }
  }

  void validateAgency(String agency) {
    if (!context.framework().knowsAgency(agency)) {
      result.addViolation(
          UnknownIds.refusal(agency, "agency", context.framework().agencies().keySet(), "agency"));
    } else if (!context.isBusinessUnit() && !context.worksFor(agency)) {
      result.addViolation(Reason.authority("You can only comment for your own agency."));
    }
  }

  void validateText(CommentEvent.DraftCommented comment, boolean hasReplied) {
    if (!comment.nothing()) {
      result.addViolation(
          NarrativeCheck.required(
              comment.answers(), CommentEvent.DraftCommented.TEXT, "Enter your comment."));
      Field where =
          Field.ofPersonal(CommentEvent.DraftCommented.WHERE, "Page or paragraph", FieldKind.TEXT);
      result.addViolation(
          Optional.ofNullable(comment.answers().get(where.id())).flatMap(where::validate));
    } else if (!comment.answers().isEmpty()) {
      result.addViolation(
          Reason.input(
              CommentEvent.DraftCommented.TEXT,
              "You have entered a comment. Send it, or delete it if you have no comments."));
    } else if (!context.isBusinessUnit() && hasReplied) {
      result.addViolation(Reason.integrity("version", "You have already replied on this version."));
    }
  }

  void validateAnswer(CommentEvent.CommentAnswered answer, Comments comments) {
    Optional<Comments.Comment> comment =
        comments.all().stream()
            .filter(
                found -> found.entry().sequence() == answer.comment() && !found.event().nothing())
            .findFirst();
    if (comment.isEmpty()) {
      result.addViolation(Reason.integrity("comment", "That is not a comment on this document."));
    } else if (comment.get().reply().isPresent()) {
      result.addViolation(
          Reason.integrity("comment", "That comment has already been answered.")
              .withRemedy("If the answer is wrong, withdraw it in the case history."));
    }
    result.addViolation(
        answer.accepted()
            ? NarrativeCheck.optional(answer.answers(), CommentEvent.CommentAnswered.REPLY)
            : NarrativeCheck.required(
                answer.answers(),
                CommentEvent.CommentAnswered.REPLY,
                "Enter why the comment is not accepted."));
  }
}
