package org.candour.api.cases.matters;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.cases.matters.MatterRegister;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.ReviewType;
import org.candour.http.DownloadResponses;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** REST endpoint for registers of matters. An open matter is read and changed as a case is. */
@Path("partnerships/{partnership}/matters")
public class MattersResource extends AbstractResource {
  @Inject MatterService matterService;

  @GET
  public RegistersResponse list() {
    return RegistersResponse.of(matterService.registers(caller().user()));
  }

  @GET
  @Path("{register}")
  public RegisterResponse get(@PathParam("register") String type) {
    return RegisterResponse.of(register(type));
  }

  @GET
  @Path("{register}/spreadsheet")
  @RateLimited(RateLimit.EXPORT)
  @Produces(MediaType.WILDCARD)
  public Response spreadsheet(@PathParam("register") String type) {
    return DownloadResponses.workbook(register(type).spreadsheet());
  }

  @POST
  @Path("{register}")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(SEVERAL_NARRATIVES)
  @RateLimited(RateLimit.REFERRAL)
  public Response open(@PathParam("register") String type, JsonRequest json) {
    Caller caller = caller();
    require(caller.framework().pathway(type).filter(ReviewType::isMatter).isPresent());
    Map<String, Value> answers =
        FrameworkAnswerParsers.questions(caller.framework()).parseAll(json, "answers");
    CommandOptions options = commandOptions().parse(json);
    json.validate();
    return OutcomeResponses.withoutETag(
        matterService.open(caller.user(), type, answers, options),
        Response.Status.CREATED,
        view -> RegisterResponse.MatterResponse.of(MatterView.of(view).orElseThrow()));
  }

  private MatterRegister register(String type) {
    return found(matterService.register(user(), type));
  }
}
