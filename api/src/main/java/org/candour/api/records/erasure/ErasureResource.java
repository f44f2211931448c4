package org.candour.api.records.erasure;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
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
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.erasure.StoredData;
import org.candour.http.MaxBodySize;

/** Lists, previews and erases stored data. For the business unit only. */
@Path("partnerships/{partnership}/erasure")
public class ErasureResource extends AbstractResource {
  private static final String CASE = "cases/{reference}";
  private static final String MEETING = "bodies/{body}/meetings/{meeting}";

  @Inject ErasureService erasureService;

  @GET
  @Path(CASE)
  public StoredDataResponse listCase(@QueryParam("items") @DefaultValue("") String items) {
    return list(new ErasureScope.Case(reference), items);
  }

  @POST
  @Path(CASE)
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response eraseInCase(JsonRequest json) {
    return erase(new ErasureScope.Case(reference), json);
  }

  @GET
  @Path(MEETING)
  public StoredDataResponse listMeeting(@QueryParam("items") @DefaultValue("") String items) {
    return list(new ErasureScope.Meeting(body, meeting), items);
  }

  @POST
  @Path(MEETING)
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response eraseInMeeting(JsonRequest json) {
    return erase(new ErasureScope.Meeting(body, meeting), json);
  }

  @GET
  public StoredDataResponse listPartnership(@QueryParam("items") @DefaultValue("") String items) {
    return list(new ErasureScope.Partnership(), items);
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response eraseInPartnership(JsonRequest json) {
    return erase(new ErasureScope.Partnership(), json);
  }

  private StoredDataResponse list(ErasureScope scope, String items) {
    TenantUser user = user();
    StoredData data = found(erasureService.list(user, scope));
    if (items.isBlank()) {
      return StoredDataResponse.of(data, Optional.empty());
    }
    Set<String> selected = Set.copyOf(List.of(items.split(",", -1)));
    if (!data.hasAll(selected)) {
      throw InvalidRequestException.of(
          "items", "“items” must be a comma-separated list of ids from this list.");
    }
    return StoredDataResponse.of(data, erasureService.preview(user, scope, selected));
  }

  private Response erase(ErasureScope scope, JsonRequest json) {
    TenantUser user = user();
    Set<String> items = json.texts("items");
    if (items.isEmpty()) {
      json.addError("items", "is missing or empty.", "Send the id of at least one item.");
    }
    ErasureCommand.EraseItems command =
        new ErasureCommand.EraseItems(items, json.narrative("reason"));
    json.oneOf("confirm", Map.of("cannot be undone", true), true);
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        erasureService.erase(user, scope, command, options),
        remaining -> StoredDataResponse.of(remaining, Optional.empty()));
  }
}
