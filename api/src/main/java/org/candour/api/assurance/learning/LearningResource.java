package org.candour.api.assurance.learning;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.assurance.learning.BulletinFiles;
import org.candour.application.assurance.learning.LearningLibrary;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.assurance.learning.SharingService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.SharingCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.http.DownloadResponses;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the partnership's findings, bulletins and learning events. */
@Path("partnerships/{partnership}/learning")
public class LearningResource extends AbstractResource {
  @Inject LearningService learningService;
  @Inject SharingService sharingService;
  @Inject BulletinFiles files;

  @GET
  public LearningResponse list(
      @QueryParam("theme") @DefaultValue("") String theme,
      @QueryParam("kind") @DefaultValue("") String kind,
      @QueryParam("text") @DefaultValue("") String text,
      @QueryParam("page") @Nullable String page) {
    LearningLibrary.Filter filter =
        new LearningLibrary.Filter(theme, LearningLibrary.Kind.of(kind), text);
    LearningLibrary library =
        found(learningService.library(user(), filter, QueryParams.page(page)));
    if (!kind.isEmpty() && filter.kind().isEmpty()) {
      throw InvalidRequestException.of(
          "kind", "“kind” must be findings, good-practice, repeated or recommendations.");
    }
    if (!theme.isEmpty() && library.themes().find(theme).isEmpty()) {
      throw InvalidRequestException.of(
          "theme", "“theme” must be the id of one of the partnership’s themes.");
    }
    return LearningResponse.of(library);
  }

  @GET
  @Path("shared")
  public SharedLearningResponse.All shared() {
    return new SharedLearningResponse.All(
        found(sharingService.list(user())).stream().map(SharedLearningResponse::of).toList());
  }

  @GET
  @Path("shared/{learningItem}")
  public SharedLearningResponse get(@PathParam("learningItem") String id) {
    return SharedLearningResponse.of(found(sharingService.view(user(), id)));
  }

  @POST
  @Path("shared/{learningItem}")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response answer(@PathParam("learningItem") String id, JsonRequest json) {
    TenantUser user = caller().user();
    SharingCommand command = SharingCommandParser.read(json, id);
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        sharingService.execute(user, command, options), SharedLearningResponse::of);
  }

  @GET
  @Path("shared/{learningItem}/files/{number}")
  @Produces(MediaType.WILDCARD)
  public Response file(@PathParam("learningItem") String id, @PathParam("number") String number) {
    BulletinFiles.Download found = found(files.find(user(), id, number));
    return DownloadResponses.published(
        found.title(), found.file(), out -> files.writeTo(found, out));
  }
}
