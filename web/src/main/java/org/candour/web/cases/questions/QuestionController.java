package org.candour.web.cases.questions;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.domain.journal.QuestionEvent;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The page of one question, on which it is answered, chased, changed or withdrawn. */
@Path("p/{partnership}/cases/{reference}/questions/{place: \\d{1,9}}")
public class QuestionController extends AbstractPageController {
  /** About the most that an email can carry. */
  private static final int MAX_BYTES = 25 * 1024 * 1024;

  private static final String FILE = "file";
  private static final Control<String> REPLY = Control.narrative("reply", "The reply");
  private static final Control<Boolean> HOLDS =
      Control.choice(
          QuestionEvent.QuestionReplied.HOLDS_INFORMATION,
          List.of(true, false),
          held -> held ? "yes" : "no",
          "Select yes if the agency holds any information");
  private static final Control<String> GIVEN_BY =
      Control.text(QuestionEvent.QuestionReplied.GIVEN_BY);
  private static final Control<LocalDate> DUE =
      Control.date("dueOn", "The new date").required("Enter the date you need the reply by");
  private static final Control<Boolean> RESTRICTED = Control.checkbox("restricted");
  private static final Control<List<String>> UPLOADS = Control.checkboxes("uploads");

  @Inject QuestionService service;
  @Inject EmailAvailability email;

  @PathParam("place")
  long id;

  @GET
  public Response show() {
    CaseQuestions questions = found(service.view(user(), reference));
    return questions.view().toDeclare().isEmpty()
        ? flow(questions).show()
        : DeclarationLinks.redirect(questions.view(), ReturnUrls.question(questions.view(), id));
  }

  @POST
  @AcceptsFileUpload(besideAnswers = MAX_BYTES)
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) throws IOException {
    CaseQuestions questions = found(service.view(user(), reference));
    FormFlow flow = flow(questions);
    return switch (data.text("do")) {
      case "chase" ->
          run(flow, data, new QuestionCommand.ChaseQuestion(id), FlashMessage.QUESTION_CHASED);
      case "withdraw" ->
          change(
              flow,
              data,
              () -> new QuestionCommand.WithdrawQuestion(id),
              FlashMessage.QUESTION_WITHDRAWN,
              FlashMessage.QUESTION_WITHDRAWN_UNTOLD);
      case "change-date" ->
          change(
              flow.controls(DUE),
              data,
              () -> new QuestionCommand.ChangeQuestionDate(id, DUE.get(data)),
              FlashMessage.QUESTION_REDATED,
              FlashMessage.QUESTION_REDATED_UNTOLD);
      case "restrict", "lift" ->
          run(
              flow,
              data,
              new QuestionCommand.RestrictReply(id, data.is("do", "restrict")),
              FlashMessage.RETURN_RESTRICTED);
      default -> holdFile(questions, flow, data);
    };
  }

  /** A file is held first, so that it is not lost if the reply is refused. */
  private Response holdFile(CaseQuestions questions, FormFlow flow, FormData data)
      throws IOException {
    Optional<UploadedFormFile> file = UploadedFormFile.of(request);
    if (file.isEmpty()) {
      return reply(questions, flow, data);
    }
    if (file.get().tooLarge()) {
      return flow.reject(
          data, List.of(FieldError.input(FILE, "The file must be smaller than 25 MB")));
    }
    Outcome<HeldFile> held =
        service.upload(
            questions,
            found(questions.find(id)),
            new IncomingFile(
                file.get().name(), new ByteArrayInputStream(file.get().content().array())));
    return flow(questions)
        .refusalsAt(FILE)
        .after(data, held, kept -> reply(questions, flow, with(data, kept)));
  }

  private static FormData with(FormData data, HeldFile file) {
    List<String> tokens = new ArrayList<>(data.all(UPLOADS.name()));
    tokens.add(file.token());
    return data.with(UPLOADS.name(), tokens);
  }

  private Response reply(CaseQuestions questions, FormFlow flow, FormData data) {
    if (data.is("go", "attach")) {
      return flow.show(data);
    }
    boolean asked = found(questions.find(id)).asksWhetherHeld(questions.view().assessment());
    Control<Boolean> holds = HOLDS.onlyIf(sent -> asked);
    return flow.controls(holds, words(asked, data), GIVEN_BY, RESTRICTED, UPLOADS)
        .submit(
            data,
            options ->
                service.execute(
                    user(),
                    reference,
                    new QuestionCommand.ReplyToQuestion(
                        id,
                        REPLY.find(data).orElse(""),
                        data.all(UPLOADS.name()),
                        RESTRICTED.find(data).orElse(false),
                        GIVEN_BY.find(data),
                        holds.find(data)),
                    options),
            after -> back(after, FlashMessage.QUESTION_REPLIED));
  }

  /** A No needs no words, and nor does a Yes that comes with a file. */
  private static Control<String> words(boolean asksWhetherHeld, FormData data) {
    if (!asksWhetherHeld) {
      return REPLY.required("Enter the reply");
    }
    return HOLDS.find(data).orElse(false) && UPLOADS.find(data).isEmpty()
        ? REPLY.required("Enter the information, or attach a file")
        : REPLY;
  }

  private Response run(
      FormFlow flow, FormData data, QuestionCommand command, FlashMessage message) {
    return flow.submit(
        data,
        options -> service.execute(user(), reference, command, options),
        after -> back(after, message));
  }

  /** Makes a change of which the agency must be told, and says whether it was emailed. */
  private Response change(
      FormFlow flow,
      FormData data,
      Supplier<QuestionCommand> command,
      FlashMessage emailed,
      FlashMessage notEmailed) {
    return flow.submit(
        data,
        options -> service.execute(user(), reference, command.get(), options),
        after ->
            back(
                after,
                email.isEnabled(after.view().caller())
                        && service.reachesAgency(user(), reference, id)
                    ? emailed
                    : notEmailed));
  }

  private Response back(CaseQuestions questions, FlashMessage message) {
    return PageResponses.redirectTo(ReturnUrls.question(questions.view(), id), message);
  }

  private FormFlow flow(CaseQuestions questions) {
    AgencyQuestion question = found(questions.find(id));
    return FormFlow.of(
        "questions/question.vm",
        CaseHeader.subpage(questions.view(), "A question about a return"),
        form ->
            QuestionPage.of(
                questions,
                question,
                form.data().all(UPLOADS.name()).stream()
                    .flatMap(token -> service.uploaded(questions, question, token).stream())
                    .toList(),
                email.isEnabled(questions.view().caller())));
  }
}
