package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.config.review.DraftQuestions;
import org.candour.config.review.DraftReviewService;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** REST endpoint for proposed versions and their approval by a second person. */
@Path("partnerships/{partnership}/proposals")
public class ProposalsResource extends AbstractResource {
  private static final int MAX_DOCUMENT_LENGTH = 1024 * 1024;

  /** Body size limit: two documents, allowing two bytes per character for JSON escaping. */
  private static final int MAX_BODY_BYTES = 4 * MAX_DOCUMENT_LENGTH;

  private static final Map<String, Boolean> ANSWERS = Map.of("approve", true, "return", false);

  @Inject DraftReviewService reviews;
  @Inject VersionService versionService;
  @Inject DryRunService dryRunService;

  /**
   * Submits externally maintained policy text for approval. A refused submission leaves no draft
   * behind.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  @RateLimited(RateLimit.TRIAL)
  public Response propose(JsonRequest json) {
    PolicyVersionCommand.ProposeText proposed =
        new PolicyVersionCommand.ProposeText(
            json.verbatim("text", MAX_DOCUMENT_LENGTH),
            json.optionalVerbatim("examples", MAX_DOCUMENT_LENGTH),
            json.day("inForceFrom"),
            json.narrative("summary"),
            json.flag("undoes"));
    json.validate();
    return PolicyVersionResponse.execute(
        versionService, user(), proposed, commandOptions().idempotencyKeyOnly());
  }

  /** Returns a version submitted for approval. */
  @GET
  @Path("{version}")
  public PolicyVersionResponse proposal(@PathParam("version") String version) {
    return PolicyVersionResponse.of(requireVersion(version), versionService, user());
  }

  /** Returns what a version changes, for its approver. */
  @GET
  @Path("{version}/changes")
  @RateLimited(RateLimit.POLICY)
  public DraftReviewResponse changes(@PathParam("version") String version) {
    TenantUser user = user();
    VersionView view = requireVersion(version);
    return reviews
        .compare(user, view)
        .map(
            comparison ->
                DraftReviewResponse.of(
                    comparison, dryRunService.preview(user, view), DraftQuestions.none(), 0))
        .orElse(DraftReviewResponse.none());
  }

  /** Approves exactly the text with the given hash, or returns it with a reason. */
  @POST
  @Path("{version}/answer")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response answer(@PathParam("version") String version, JsonRequest json) {
    boolean approve = json.oneOf("answer", ANSWERS, false);
    String text = json.text("sha256");
    String reason = approve ? "" : json.narrative("reason");
    json.validate();
    int number = requireVersion(version).version();
    return PolicyVersionResponse.execute(
        versionService,
        user(),
        approve
            ? new PolicyVersionCommand.ApproveVersion(number, text)
            : new PolicyVersionCommand.ReturnVersion(number, text, reason),
        commandOptions().idempotencyKeyOnly());
  }

  private VersionView requireVersion(String version) {
    return PolicyVersionResponse.requireVersion(versionService.all(user()), version);
  }
}
