package org.candour.api.cases.log;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.candour.api.cases.files.AttachmentResponse;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.json.WireCodes;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.log.LogService;
import org.candour.application.work.log.LogView;
import org.candour.http.DownloadResponses;
import org.candour.http.MaxBodySize;
import org.jspecify.annotations.Nullable;

/** REST endpoint for a case's log of calls, emails and notes. */
@Path("partnerships/{partnership}/cases/{reference}/log")
public class LogResource extends AbstractResource {
  private static final Map<String, LogCommand.Kind> KINDS = WireCodes.all(LogCommand.Kind.class);
  private static final Map<String, LogCommand.Readers> READERS =
      WireCodes.all(LogCommand.Readers.class);
  private static final int LONGEST_TOKEN = 2_000;

  @Inject LogService service;

  /** A saved email that is held for a day, and the token with which an entry adds it. */
  public record UploadResponse(String upload, String name) implements JsonResponse {}

  @GET
  public LogResponse list(@QueryParam("page") @Nullable String page) {
    int number = QueryParams.page(page);
    return LogResponse.of(openLog(), number);
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response add(JsonRequest json) {
    LogCommand command =
        new LogCommand.AddLogEntry(
            json.oneOf("kind", KINDS, LogCommand.Kind.NOTE),
            json.optionalText("with").orElse(""),
            json.optionalDay("on"),
            json.optionalNarrative("text").orElse(""),
            json.optionalOneOf("readers", READERS),
            json.optionalLongText("upload", LONGEST_TOKEN),
            json.optionalObject(
                "toDo",
                toDo ->
                    new LogCommand.NewToDo(
                        toDo.text("what"), toDo.optionalPerson("person"), toDo.day("due"))),
            json.flag("pin"));
    return execute(json, command, commandOptions().sharing(json));
  }

  @POST
  @Path("pin")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response pin(JsonRequest json) {
    return execute(
        json,
        new LogCommand.PinLogEntry(
            json.sequenceNumber("place"), json.optionalFlag("pinned").orElse(true)),
        commandOptions().idempotencyKeyOnly());
  }

  @POST
  @Path("to-do")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response changeToDo(JsonRequest json) {
    return execute(
        json,
        new LogCommand.ChangeToDo(
            json.sequenceNumber("place"), json.optionalPerson("person"), json.optionalDay("due")),
        commandOptions().idempotencyKeyOnly());
  }

  @POST
  @Path("done")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response closeToDo(JsonRequest json) {
    return execute(
        json,
        new LogCommand.CloseToDo(json.sequenceNumber("place")),
        commandOptions().idempotencyKeyOnly());
  }

  @POST
  @Path("emails")
  @Consumes(MediaType.APPLICATION_OCTET_STREAM)
  @MaxBodySize(LogService.MAX_EMAIL_BYTES)
  public Response upload(@QueryParam("name") @Nullable String name, InputStream content)
      throws IOException {
    LogView log = openLog();
    if (name == null || name.isBlank()) {
      throw InvalidRequestException.of("name", "Send the file name, such as “?name=Message.eml”.");
    }
    return OutcomeResponses.okWithoutETag(
        service.upload(log, new IncomingFile(name, content)),
        held -> new UploadResponse(held.token(), held.name()));
  }

  @GET
  @Path("files/{file}")
  @Produces(MediaType.WILDCARD)
  public Response download(@PathParam("file") String file) {
    return DownloadResponses.file(found(service.open(user(), reference, file)));
  }

  @POST
  @Path("papers")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response addToPapers(JsonRequest json) throws IOException {
    TenantUser user = caller().user();
    String file = json.text("file");
    CommandOptions options = commandOptions().sharing(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        service.addToPapers(user, reference, file, options), AttachmentResponse::of);
  }

  private LogView openLog() {
    return found(service.view(user(), reference).filter(log -> log.view().toDeclare().isEmpty()));
  }

  private Response execute(JsonRequest json, LogCommand command, CommandOptions options) {
    TenantUser user = caller().user();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        service.execute(user, reference, command, options), log -> LogResponse.of(log, 1));
  }
}
