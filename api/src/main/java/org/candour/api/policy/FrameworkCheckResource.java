package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.NewPolicyText;
import org.candour.config.UploadContext;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.proof.ByteString;

/**
 * REST endpoint that checks a framework without publishing it, or runs examples against a published
 * version. Returns all validation errors and runs every example in the engine. Nothing is stored.
 */
@Path("partnerships/{partnership}/frameworks")
public class FrameworkCheckResource extends AbstractResource {
  private static final String YAML = "application/yaml";
  private static final int MAX_BODY_BYTES = 1024 * 1024;
  private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

  @Inject DryRunService dryRunService;
  @Inject VersionService versionService;
  @Inject PublishedFrameworkLoader published;

  /** Validates a whole framework and runs its examples. */
  @POST
  @Path("trial")
  @RateLimited(RateLimit.TRIAL)
  @Consumes(YAML)
  @MaxBodySize(MAX_BODY_BYTES)
  public Trial framework(byte[] yaml) {
    PartnershipId here = caller().user().partnership();
    return runExamples(
        new FrameworkReader().read(yaml, UploadContext.to(here, LondonTime.dayOf(now()))));
  }

  /** Runs a separate document of examples against a published version. */
  @POST
  @Path("{version}/trial")
  @RateLimited(RateLimit.TRIAL)
  @Consumes(YAML)
  @MaxBodySize(MAX_BODY_BYTES)
  public Trial examples(@PathParam("version") String version, byte[] yaml) {
    return runExamples(new FrameworkReader().examples(published.load(caller(), version), yaml));
  }

  private static Trial runExamples(FrameworkReadResult reading) {
    List<ExampleResponse> examples =
        reading
            .framework()
            .map(
                f ->
                    reading
                        .examples()
                        .run(f, BankHolidays.of(f.bankHolidays()), TIME_LIMIT)
                        .stream()
                        .map(ExampleResponse::of)
                        .toList())
            .orElse(List.of());
    return new Trial(
        reading.draftErrors().isEmpty() && examples.stream().allMatch(ExampleResponse::holds),
        reading.draftErrors().stream().map(DefectResponse::of).toList(),
        reading.draftWarnings().stream().map(DefectResponse::of).toList(),
        examples);
  }

  /**
   * The result of a check.
   *
   * @param sound whether there are no validation errors and all examples pass
   * @param warnings non-blocking issues, reported only for a document without errors
   */
  public record Trial(
      boolean sound,
      List<DefectResponse> defects,
      List<DefectResponse> warnings,
      List<ExampleResponse> examples)
      implements JsonResponse {}

  /** A validation error with its location and suggested fix. */
  public record DefectResponse(String path, int line, int column, String says, String mend) {
    public static DefectResponse of(FrameworkError error) {
      return new DefectResponse(
          error.location().path(),
          error.location().line(),
          error.location().column(),
          error.message(),
          error.suggestedFix());
    }
  }

  /**
   * The result of one example.
   *
   * @param rules the rules it covers
   * @param differences how the outcome differed from what was expected
   */
  public record ExampleResponse(
      String id,
      String name,
      int line,
      List<String> rules,
      boolean holds,
      ExampleResult.Status status,
      List<String> differences) {
    static ExampleResponse of(ExampleResult result) {
      return new ExampleResponse(
          result.id(),
          result.name(),
          result.location().line(),
          result.rules().stream().sorted().toList(),
          result.passed(),
          result.status(),
          result.differences());
    }
  }

  /** Starts a dry run of the policy that submitting this text would propose. */
  @POST
  @Path("trial/cases")
  @Consumes(YAML)
  @MaxBodySize(MAX_BODY_BYTES)
  @RateLimited(RateLimit.TRIAL)
  public Response startDryRun(byte[] yaml) {
    TenantUser user = user();
    String sent = DraftsResource.decodeText(yaml);
    List<FrameworkError> garbled = NewPolicyText.refusals(sent);
    if (!garbled.isEmpty()) {
      throw DraftsResource.invalidBody(garbled.get(0));
    }
    PolicyVersionCommand.ProposeText proposed =
        new PolicyVersionCommand.ProposeText(sent, Optional.empty(), LocalDate.EPOCH, "", false);
    return Response.accepted(
            versionService
                .mergeImport(user, proposed)
                .map(text -> ByteString.utf8(text.policy().text()))
                .flatMap(
                    text -> dryRunService.begin(user, DryRunService.textOf(user.person()), text))
                .map(CaseDryRunResponse::of)
                .orElseThrow(ProblemException::notFound))
        .build();
  }

  /** Returns the dry run's progress and findings. */
  @GET
  @Path("trial/cases")
  public CaseDryRunResponse dryRunStatus() {
    TenantUser user = user();
    return CaseDryRunResponse.of(
        found(dryRunService.view(user, DryRunService.textOf(user.person()))));
  }
}
