package org.candour.api.meetings.minutes;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.meetings.minutes.MinutesResponse.WaitingMinutes;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;

/** REST endpoint for meeting minutes. */
@Path("partnerships/{partnership}")
public class MinutesResource extends AbstractResource {
  private static final String MEETING = "bodies/{body}/meetings/{meeting}/minutes";

  private static final OutcomeResponses<MinutesView> RESPONSES =
      new OutcomeResponses<>(MinutesResponse::of, MinutesView::tag);

  @Inject MinutesService minutesService;

  /** Lists the minutes awaiting action by the caller. */
  @GET
  @Path("minutes")
  public WaitingMinutes waiting() {
    return MinutesResponse.of(minutesService.waiting(caller().user()));
  }

  /** Returns the latest version available to the caller. */
  @GET
  @Path(MEETING)
  public Response newest() {
    return RESPONSES.ok(view(body, meeting, Optional.empty())).build();
  }

  /** Edits, sends, confirms or returns the minutes, as selected by {@code do}. */
  @POST
  @Path(MEETING + "/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response write(JsonRequest json) {
    TenantUser user = user();
    view(body, meeting, Optional.empty());
    MinutesCommand command = MinutesCommandParser.read(json);
    CommandOptions options = commandOptions().parse(json);
    json.validate();
    return RESPONSES.toResponse(minutesService.execute(user, body, meeting, command, options));
  }

  /** Returns the given version. */
  @GET
  @Path(MEETING + "/versions/{version}")
  public Response version(@PathParam("version") int version) {
    return RESPONSES.ok(view(body, meeting, Optional.of(version))).build();
  }

  /** Returns a version as a tagged PDF. */
  @GET
  @Path(MEETING + "/versions/{version}/pdf")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response pdf(@PathParam("version") int version) {
    return DownloadResponses.pdf(found(minutesService.paper(user(), body, meeting, version)));
  }

  /** Returns a version as a Word document. */
  @GET
  @Path(MEETING + "/versions/{version}/word")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response word(@PathParam("version") int version) {
    return DownloadResponses.word(found(minutesService.paper(user(), body, meeting, version)));
  }

  private MinutesView view(String body, String meeting, Optional<Integer> version) {
    return found(minutesService.view(user(), body, meeting, version));
  }
}
