package org.candour.api.reviews.publication;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;

/** REST endpoint for what a case publishes. */
@Path("partnerships/{partnership}/cases/{reference}/publication")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class PublicationResource extends AbstractResource {
  private static final int MAX_BODY_BYTES = 256 * 1024;

  @Inject PublicationService publications;

  @GET
  @Heavy
  public PublicationResponse read() {
    return publications
        .view(user(), reference)
        .map(PublicationResponse::of)
        .orElseThrow(ProblemException::notFound);
  }

  /** Prepares, confirms, publishes or withdraws a release, as selected by {@code do}. */
  @POST
  @Path("entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response write(JsonRequest json) {
    Caller caller = caller();
    PublicationCommand command = PublicationCommandParser.read(json, caller.framework());
    CommandOptions options = commandOptions().parse(json).withoutGaps();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        publications.execute(caller.user(), reference, command, options), PublicationResponse::of);
  }
}
