package org.candour.api.work.waiting;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.work.waiting.ChaseReceipt;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.application.work.waiting.WaitingService;
import org.candour.http.MaxBodySize;
import org.jspecify.annotations.Nullable;

/** REST endpoint by which the business unit lists and chases what others owe. */
@Path("partnerships/{partnership}/waiting")
public class WaitingResource extends AbstractResource {
  private static final int LONGEST_ID = 200;

  @Inject WaitingService service;
  @Inject EmailAvailability email;

  /** What a chase did. A repeat of an earlier request chases no task. */
  public record ReceiptResponse(int chased, List<String> emailed, List<String> notEmailed)
      implements JsonResponse {
    static ReceiptResponse of(Optional<ChaseReceipt> receipt) {
      return receipt
          .map(done -> new ReceiptResponse(done.tasks(), done.emailed(), done.notEmailed()))
          .orElse(new ReceiptResponse(0, List.of(), List.of()));
    }
  }

  @GET
  public WaitingResponse list(
      @QueryParam("due") @Nullable String due, @QueryParam("page") @Nullable String page) {
    if (due != null && !Set.of("soon", "all").contains(due)) {
      throw InvalidRequestException.of("due", "Send “soon” or “all”.");
    }
    int number = QueryParams.page(page);
    return WaitingResponse.of(found(service.list(user(), "all".equals(due), number)));
  }

  @POST
  @Path("reminders")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response remind(JsonRequest json) {
    return execute(json, new ChaseCommand.RemindOfTasks(tasks(json), email.hasServer()));
  }

  @POST
  @Path("calls")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response recordCall(JsonRequest json) {
    List<String> tasks = tasks(json);
    List<String> cases = WaitingItem.casesOf(tasks);
    if (cases.size() > 1) {
      throw InvalidRequestException.of(
          "tasks", "These tasks are in more than one case. Send a request for each case.");
    }
    return execute(
        json,
        new ChaseCommand.RecordCall(
            tasks,
            json.optionalText("with").orElse(""),
            json.optionalDay("on"),
            Map.of(cases.isEmpty() ? "" : cases.get(0), json.optionalNarrative("text").orElse("")),
            json.optionalDay("promised")));
  }

  private static List<String> tasks(JsonRequest json) {
    return List.copyOf(json.texts("tasks", LONGEST_ID));
  }

  private Response execute(JsonRequest json, ChaseCommand command) {
    TenantUser user = caller().user();
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        service.execute(user, command, options), ReceiptResponse::of);
  }
}
