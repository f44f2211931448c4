package org.candour.api.reporting.history;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.imports.ImportRequest;
import org.candour.api.common.imports.ImportResponse;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImport;
import org.candour.application.reporting.history.HistoryContents;
import org.candour.application.reporting.history.HistoryService;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.jspecify.annotations.Nullable;

/** REST endpoint that lists, shows and removes imported history. */
@Path("partnerships/{partnership}/history")
public class HistoryResource extends AbstractResource {
  /** Enough for a narrative reason. */
  private static final int MAX_BODY_BYTES = 128 * 1024;

  @Inject HistoryService historyService;

  @GET
  public PastReviewResponse.ListResponse list(
      @QueryParam("disposal") @DefaultValue("") String disposal,
      @QueryParam("page") @Nullable String page) {
    if (!disposal.matches("|due")) {
      throw InvalidRequestException.of("disposal", "“disposal” must be due, or left out.");
    }
    return PastReviewResponse.ListResponse.of(
        found(historyService.list(user(), disposal.equals("due"), QueryParams.page(page))));
  }

  @GET
  @Path("reviews/{pastReview}")
  public PastReviewResponse read(@PathParam("pastReview") String id) {
    return PastReviewResponse.of(found(historyService.view(user(), id)));
  }

  @POST
  @Path("reviews/{pastReview}/removal")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response remove(
      @PathParam("pastReview") String id,
      @QueryParam("pastItem") @Nullable String item,
      JsonRequest json) {
    TenantUser user = user();
    HistoryCommand.RemoveHistory command =
        new HistoryCommand.RemoveHistory(
            id,
            Optional.ofNullable(item),
            json.optionalNarrative("reason").orElse(""),
            json.flag("keepFigures"));
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return removed(historyService.remove(user, command, options));
  }

  @POST
  @Path("removal")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response removeAll(JsonRequest json) {
    TenantUser user = user();
    HistoryCommand.RemoveAllHistory command =
        new HistoryCommand.RemoveAllHistory(
            json.number("reviews"), json.optionalNarrative("reason").orElse(""));
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return removed(historyService.removeAll(user, command, options));
  }

  @POST
  @Path("actions")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response track(JsonRequest json) {
    TenantUser user = user();
    HistoryCommand.TrackImportedActions command =
        new HistoryCommand.TrackImportedActions(
            json.objects(
                "actions",
                action ->
                    new HistoryCommand.TrackImportedActions.Selected(
                        action.text("pastItem"),
                        action.optionalText("agency"),
                        action.optionalDay("due"))));
    CommandOptions options = commandOptions().sharing(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        historyService.track(user, command, options), PastReviewResponse.TrackedResponse::new);
  }

  private static Response removed(Outcome<Integer> outcome) {
    return OutcomeResponses.okWithoutETag(outcome, PastReviewResponse.RemovalResponse::new);
  }

  /** Imports past reviews, findings, recommendations or action plans. */
  @POST
  @Path("import/{contents}")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ImportSource.MAX_REQUEST_BYTES)
  @Heavy
  public Response importTable(@PathParam("contents") String contents, JsonRequest json) {
    TenantUser user = user();
    TableImport importer =
        found(HistoryContents.of(contents).flatMap(known -> historyService.importer(user, known)));
    Optional<String> matchReason = json.optionalNarrative("matchReason");
    return OutcomeResponses.okWithoutETag(
        ImportRequest.read(json).run(importer, matchReason), ImportResponse::of);
  }
}
