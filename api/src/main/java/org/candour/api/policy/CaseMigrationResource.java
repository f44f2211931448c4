package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.CaseMigrationCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.CaseMigrationService;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.proof.ByteString;

/**
 * REST endpoint for dry runs of a published version against open cases, and for migrating cases to
 * it.
 */
@Path("partnerships/{partnership}/frameworks")
public class CaseMigrationResource extends AbstractResource {
  private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,8}");

  @Inject VersionService versionService;
  @Inject DryRunService dryRunService;
  @Inject CaseMigrationService caseMigrationService;

  @PathParam("version")
  String version = "";

  private int versionNumber() {
    return found(
        Optional.of(version).filter(text -> NUMBER.matcher(text).matches()).map(Integer::parseInt));
  }

  /** Starts a dry run on all open cases. */
  @POST
  @Path("{version}/cases")
  @RateLimited(RateLimit.TRIAL)
  public Response startDryRun() {
    return Response.accepted(
            CaseDryRunResponse.of(
                versionService
                    .find(user(), versionNumber())
                    .flatMap(VersionView::policy)
                    .flatMap(
                        policyText ->
                            dryRunService.begin(
                                user(),
                                DryRunService.version(versionNumber()),
                                ByteString.utf8(policyText.text())))
                    .orElseThrow(ProblemException::notFound)))
        .build();
  }

  /** Returns the dry run's progress and findings. */
  @GET
  @Path("{version}/cases")
  public CaseDryRunResponse dryRunStatus() {
    return CaseDryRunResponse.of(
        found(dryRunService.view(user(), DryRunService.version(versionNumber()))));
  }

  /** Stops the dry run, keeping its findings so far. */
  @POST
  @Path("{version}/cases/stop")
  public CaseDryRunResponse stopDryRun() {
    dryRunService.stop(user(), DryRunService.version(versionNumber()));
    return dryRunStatus();
  }

  /** Starts migrating the named cases or, if none are named, all eligible cases. */
  @POST
  @Path("{version}/moves")
  @Consumes(MediaType.APPLICATION_JSON)
  @RateLimited(RateLimit.TRIAL)
  public Response startMigration(JsonRequest json) {
    CaseMigrationCommand.MigrateCases command =
        new CaseMigrationCommand.MigrateCases(versionNumber(), List.copyOf(json.texts("cases")));
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.withoutETag(
        caseMigrationService.begin(user(), command, options),
        Response.Status.ACCEPTED,
        CaseMigrationResponse::of);
  }

  /** Returns the migration's progress and the cases that could not be migrated. */
  @GET
  @Path("{version}/moves")
  public CaseMigrationResponse migrationStatus() {
    Caller caller = caller();
    int asked = versionNumber();
    boolean published =
        partnershipService.frameworks(caller.user()).stream()
            .anyMatch(storedFramework -> storedFramework.version() == asked);
    require(published && caller.canReadDrafts());
    return caseMigrationService
        .view(caller.user(), asked)
        .map(CaseMigrationResponse::of)
        .orElseGet(() -> CaseMigrationResponse.none(asked));
  }

  /** Stops the migration. Cases still queued keep their current version. */
  @POST
  @Path("{version}/moves/stop")
  public CaseMigrationResponse stopMigration() {
    caseMigrationService.stop(user(), versionNumber());
    return migrationStatus();
  }
}
