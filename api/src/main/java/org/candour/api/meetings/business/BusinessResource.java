package org.candour.api.meetings.business;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.http.MaxBodySize;

/** REST endpoint for the ordinary business of a meeting. */
@Path("partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business")
public class BusinessResource extends AbstractResource {
  private static final OutcomeResponses<BusinessView> RESPONSES =
      new OutcomeResponses<>(BusinessResponse::of, BusinessView::tag);

  @Inject BusinessService businessService;
  @Inject PublicationService publications;

  @GET
  public Response get() {
    return RESPONSES.ok(open()).build();
  }

  /** Executes the command selected by {@code do}. */
  @POST
  @Path("entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(SEVERAL_NARRATIVES)
  public Response record(JsonRequest json) {
    TenantUser user = open().caller().user();
    BusinessCommand command = BusinessCommandParser.read(json);
    CommandOptions options = commandOptions().parse(json);
    json.validate();
    return RESPONSES.toResponse(
        publications
            .ofMeeting(user, body, meeting)
            .execute(command, CommandOptionsParser.checkIfMatchPresent(command, options)));
  }

  private BusinessView open() {
    return found(businessService.view(user(), body, meeting));
  }
}
