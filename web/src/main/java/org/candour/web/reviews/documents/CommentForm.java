package org.candour.web.reviews.documents;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommentCommand;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.rule.Reason;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The forms on a document's page, selected by {@code do}: circulating, commenting and answering.
 */
record CommentForm(String review, String document, FormData form) {
  static final String CLOSES = "closes";
  private static final String CIRCULATE = "circulate";
  private static final String ANSWER = "answer";

  /** Returns the name of the choice for answering a comment. */
  static String accepted(long comment) {
    return "accepted-" + comment;
  }

  /** Returns the name of the text for answering a comment. */
  static String reply(long comment) {
    return "reply-" + comment;
  }

  List<FieldError> errors() {
    if (form.is("do", CIRCULATE)) {
      List<FieldError> errors = new ArrayList<>();
      if (form.all("bodies").isEmpty()) {
        errors.add(FieldError.input("bodies", "Select who should comment"));
      }
      DateInput closes = DateInput.read(CLOSES, form);
      if (closes.when().isEmpty()) {
        errors.add(
            FieldError.input(
                CLOSES,
                closes
                    .errors()
                    .map("The last day for comments "::concat)
                    .orElse("Enter the last day for comments")));
      }
      return errors;
    }
    return form.is("do", ANSWER) && form.text(accepted(comment())).isEmpty()
        ? List.of(FieldError.input(accepted(comment()), "Select whether you accept the comment"))
        : List.of();
  }

  CommentCommand command() {
    return switch (form.text("do")) {
      case CIRCULATE ->
          new CommentCommand.CirculateDraft(
              review,
              document,
              number("version"),
              form.all("bodies"),
              DateInput.read(CLOSES, form).when().orElseThrow().day(),
              form.text("message"));
      case ANSWER ->
          new CommentCommand.AnswerComment(
              review,
              document,
              comment(),
              form.is(accepted(comment()), "yes"),
              form.text(reply(comment())));
      default ->
          new CommentCommand.CommentOnDraft(
              review,
              document,
              number("version"),
              Optional.of(form.text("agency")).filter(agency -> !agency.isEmpty()),
              form.is("do", "nothing"),
              form.text("where"),
              form.text("text"));
    };
  }

  FlashMessage confirmation() {
    return switch (form.text("do")) {
      case CIRCULATE -> FlashMessage.DRAFT_CIRCULATED;
      case ANSWER -> FlashMessage.COMMENT_ANSWERED;
      case "nothing" -> FlashMessage.NO_COMMENTS;
      default -> FlashMessage.COMMENT_SENT;
    };
  }

  /** Maps a refusal to the field that it concerns. */
  FieldError error(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason,
        switch (field) {
          case "bodies", CLOSES, "agency" -> field;
          case CommentEvent.DraftCirculated.MESSAGE -> "message";
          case CommentEvent.DraftCommented.WHERE -> "where";
          case CommentEvent.DraftCommented.TEXT -> "text";
          case CommentEvent.CommentAnswered.REPLY -> reply(comment());
          default -> "";
        });
  }

  private long comment() {
    return number("comment");
  }

  private int number(String name) {
    return form.text(name).matches("[0-9]{1,9}") ? Integer.parseInt(form.text(name)) : 0;
  }
}
