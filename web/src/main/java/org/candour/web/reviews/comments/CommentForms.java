package org.candour.web.reviews.comments;

import static org.candour.web.common.form.QuestionControls.numberOrZero;

import jakarta.ws.rs.core.Response;
import java.util.function.BiFunction;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.Outcome;
import org.candour.domain.journal.CommentEvent;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Handles the forms of a {@link CommentThread}: a comment, “no comments” and an answer. */
public record CommentForms<T>(
    String review,
    String document,
    BiFunction<CommentCommand, CommandOptions, Outcome<T>> execute,
    BiFunction<T, FlashMessage, Response> redirect) {
  private static final Control<String> AGENCY = Control.text("agency");
  private static final Control<String> WHERE = Control.text("where");
  private static final Control<String> TEXT = Control.text("text");

  public Response submit(FormFlow flow, FormData data) {
    return data.is("do", "answer") ? answer(flow, data) : comment(flow, data);
  }

  private Response answer(FormFlow flow, FormData data) {
    int comment = numberOrZero(data.text("comment"));
    Control<Boolean> accepted =
        Control.text("accepted-" + comment)
            .required("Select whether you accept the comment")
            .map("yes"::equals);
    Control<String> reply = Control.text("reply-" + comment);
    return flow.controls(accepted)
        .refusalAt(CommentEvent.CommentAnswered.REPLY, reply.name())
        .submit(
            data,
            options ->
                execute.apply(
                    new CommentCommand.AnswerComment(
                        review, document, comment, accepted.get(data), reply.find(data).orElse("")),
                    options),
            after -> redirect.apply(after, FlashMessage.COMMENT_ANSWERED));
  }

  private Response comment(FormFlow flow, FormData data) {
    boolean noComments = data.is("do", "nothing");
    CommentCommand command =
        new CommentCommand.CommentOnDraft(
            review,
            document,
            numberOrZero(data.text("version")),
            AGENCY.find(data),
            noComments,
            WHERE.find(data).orElse(""),
            TEXT.find(data).orElse(""));
    FlashMessage message = noComments ? FlashMessage.NO_COMMENTS : FlashMessage.COMMENT_SENT;
    return flow.controls(AGENCY)
        .refusalAt(CommentEvent.DraftCommented.WHERE, WHERE.name())
        .refusalAt(CommentEvent.DraftCommented.TEXT, TEXT.name())
        .submit(
            data,
            options -> execute.apply(command, options),
            after -> redirect.apply(after, message));
  }
}
