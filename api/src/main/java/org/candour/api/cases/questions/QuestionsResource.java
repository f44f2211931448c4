package org.candour.api.cases.questions;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.json.WireCodes;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.http.MaxBodySize;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the questions that are put to agencies about their returns. */
@Path("partnerships/{partnership}/cases/{reference}/questions")
public class QuestionsResource extends AbstractResource {
  /** Above any configured file size limit, so that the refusal can state that limit. */
  private static final int MAX_FILE_BYTES = 1024 * 1024 * 1024;

  private static final int MAX_TOKEN_LENGTH = 2000;
  private static final Map<String, Action> ACTIONS = WireCodes.all(Action.class);

  @Inject QuestionService service;

  /** The values of {@code do}. */
  enum Action {
    REPLY,
    RESTRICT,
    CHASE,
    CHANGE_DATE,
    WITHDRAW
  }

  /** A file that is held for a reply. */
  public record ReplyUploadResponse(String upload, String name) implements JsonResponse {}

  @GET
  public QuestionsResponse list() {
    return QuestionsResponse.of(open());
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response ask(JsonRequest json) {
    if (json.flag("searchAgain")) {
      return execute(
          json,
          new QuestionCommand.AskToSearchAgain(
              json.texts("agencies"), json.optionalNarrative("text"), json.optionalDay("dueOn")));
    }
    return execute(
        json,
        new QuestionCommand.AskQuestion(
            json.texts("agencies"), json.narrative("text"), json.day("dueOn")));
  }

  /** Executes the command selected by {@code do}. */
  @POST
  @Path("{place}")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response change(@PathParam("place") long id, JsonRequest json) {
    return execute(
        json,
        switch (json.oneOf("do", ACTIONS, Action.CHASE)) {
          case REPLY ->
              new QuestionCommand.ReplyToQuestion(
                  id,
                  json.optionalNarrative("text").orElse(""),
                  json.optionalObjects("files", file -> file.longText("upload", MAX_TOKEN_LENGTH))
                      .orElse(List.of()),
                  json.flag("restricted"),
                  json.optionalText("givenBy"),
                  json.optionalFlag("holdsInformation"));
          case RESTRICT ->
              new QuestionCommand.RestrictReply(id, json.optionalFlag("restricted").orElse(true));
          case CHASE -> new QuestionCommand.ChaseQuestion(id);
          case CHANGE_DATE -> new QuestionCommand.ChangeQuestionDate(id, json.day("dueOn"));
          case WITHDRAW -> new QuestionCommand.WithdrawQuestion(id);
        });
  }

  /** Holds the request body as a file for a reply. */
  @POST
  @Path("{place}/upload")
  @Consumes(MediaType.APPLICATION_OCTET_STREAM)
  @MaxBodySize(MAX_FILE_BYTES)
  public Response upload(
      @PathParam("place") long id, @QueryParam("name") @Nullable String name, InputStream content)
      throws IOException {
    CaseQuestions questions = open();
    AgencyQuestion question = found(questions.find(id));
    if (name == null || name.isBlank()) {
      throw InvalidRequestException.of("name", "Send the file name, such as “?name=Letter.pdf”.");
    }
    return OutcomeResponses.okWithoutETag(
        service.upload(questions, question, new IncomingFile(name, content)),
        file -> new ReplyUploadResponse(file.token(), file.name()));
  }

  private Response execute(JsonRequest json, QuestionCommand command) {
    TenantUser user = caller().user();
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        service.execute(user, reference, command, options), QuestionsResponse::of);
  }

  private CaseQuestions open() {
    return found(service.view(user(), reference));
  }
}
