package org.candour.api.meetings.business;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.ItemContent;
import org.candour.application.meetings.business.UpcomingBusiness;
import org.candour.domain.time.EventTime;
import org.candour.http.MaxBodySize;

/** REST endpoint for the items that a body has yet to take. */
@Path("partnerships/{partnership}/bodies/{body}/business")
public class UpcomingBusinessResource extends AbstractResource {

  @Inject BusinessService businessService;

  @GET
  public UpcomingResponse list() {
    return UpcomingResponse.of(open());
  }

  /** Raises an item for the body's next meeting. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(SEVERAL_NARRATIVES)
  public Response raise(JsonRequest json) {
    TenantUser user = open().caller().user();
    BusinessCommand.AddItem command = BusinessCommandParser.addItem(json);
    CommandOptions options = commandOptions().sharing(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        businessService.raise(user, body, command, options), UpcomingResponse::of);
  }

  private UpcomingBusiness open() {
    return found(businessService.upcoming(user(), body));
  }

  /** The items, and the names of the body's kinds of business by id. */
  public record UpcomingResponse(List<LineResponse> items, Map<String, String> kindsOfBusiness)
      implements JsonResponse {

    static UpcomingResponse of(UpcomingBusiness upcoming) {
      Map<String, String> kinds = new LinkedHashMap<>();
      upcoming.rules().business().forEach((id, kind) -> kinds.put(id, kind.name()));
      return new UpcomingResponse(
          upcoming.items().stream()
              .map(
                  line ->
                      new LineResponse(
                          line.item(),
                          line.title(),
                          line.reference(),
                          line.meeting(),
                          line.startsAt(),
                          line.content()))
              .toList(),
          kinds);
    }
  }

  public record LineResponse(
      String item,
      String title,
      Optional<String> reference,
      Optional<String> meeting,
      Optional<EventTime> startsAt,
      List<ItemContent> content) {}
}
