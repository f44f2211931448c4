package org.candour.api.assurance.scrutiny;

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
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.assurance.scrutiny.JointAuditService;
import org.candour.application.assurance.scrutiny.JointDraw;
import org.candour.application.assurance.scrutiny.JointResult;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** REST endpoint for a scrutineer's audit in several partnerships. */
@Path("scrutiny/joint-audits")
public class JointAuditsResource extends AbstractResource {
  /** A command on one joint audit. */
  private interface Entry {
    Outcome<JointResult> execute(String id, CommandOptions options);
  }

  @Inject JointAuditService audits;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public JointChoiceResponse choice(
      @QueryParam("figure") @DefaultValue("") String figure,
      @QueryParam("year") @DefaultValue("") String year,
      @QueryParam("years") @DefaultValue("") String years,
      @QueryParam("type") @DefaultValue(Comparison.ALL_TYPES) String type) {
    return JointChoiceResponse.of(
        found(audits.choice(account(), new Comparison.Choice(year, years, type), outcome(figure))));
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RateLimited(RateLimit.COMPARISON)
  public Response draw(JsonRequest json) {
    String figure = json.text("figure");
    String id = json.text("joint");
    Comparison.Choice comparison =
        new Comparison.Choice(
            json.optionalText("year").orElse(""),
            json.optionalText("years").orElse(""),
            json.optionalText("type").orElse(Comparison.ALL_TYPES));
    Map<String, String> types = new HashMap<>();
    json.objects(
            "parts",
            part -> Map.entry(part.text("partnership"), part.optionalText("auditType").orElse("")))
        .forEach(part -> types.put(part.getKey(), part.getValue()));
    int size = json.number("size");
    boolean blind = json.flag("blind");
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    JointDraw draw = new JointDraw(id, comparison, outcome(figure), types, size, blind);
    return OutcomeResponses.okWithoutETag(
        audits.draw(account(), draw, options), JointAuditResponse.Result::of);
  }

  private static Optional<String> outcome(String figure) {
    if (figure.equals(JointAuditResponse.Figure.LATE)) {
      return Optional.empty();
    }
    if (!figure.startsWith(JointAuditResponse.Figure.OUTCOME)) {
      throw InvalidRequestException.of(
          "figure", "Ask for “late”, or for an outcome such as “outcome-no-further-action”.");
    }
    return Optional.of(figure.substring(JointAuditResponse.Figure.OUTCOME.length()));
  }

  @GET
  @Path("{joint}")
  public JointAuditResponse read(@PathParam("joint") String id) {
    return JointAuditResponse.of(found(audits.view(account(), id)));
  }

  @POST
  @Path("{joint}/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response write(@PathParam("joint") String id, JsonRequest json) {
    Map<String, Function<JsonRequest, Entry>> parsers =
        Map.of("save-conclusions", this::saveConclusions, "submit-report", this::submit);
    Entry entry = json.command(parsers).apply(json);
    CommandOptions options = commandOptions().sharing(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        entry.execute(id, options), JointAuditResponse.Result::of);
  }

  private Entry saveConclusions(JsonRequest json) {
    String markdown = json.narrative("conclusionsMarkdown");
    long revision = json.sequenceNumber("revision");
    return (id, options) -> audits.saveConclusions(account(), id, markdown, revision, options);
  }

  private Entry submit(JsonRequest json) {
    long revision = json.sequenceNumber("revision");
    return (id, options) -> audits.submit(account(), id, revision, options);
  }
}
