package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the published versions of a partnership's framework. */
@Path("partnerships/{partnership}/frameworks")
public class FrameworksResource extends AbstractResource {

  /** Lists all versions, oldest first. */
  @Inject VersionService versionService;

  @GET
  public Versions list() {
    Caller caller = caller();
    return new Versions(stored(caller).stream().map(f -> version(f, caller)).toList());
  }

  /** Returns one version with its text. */
  @GET
  @Path("{version}")
  public Published get(@PathParam("version") String version) {
    Caller caller = caller();
    return stored(caller).stream()
        .filter(f -> Integer.toString(f.version()).equals(version))
        .findFirst()
        .map(f -> new Published(version(f, caller), f.text().utf8()))
        .orElseThrow(ProblemException::notFound);
  }

  private List<StoredFramework> stored(Caller caller) {
    return partnershipService.frameworks(caller.user());
  }

  private static Version version(StoredFramework stored, Caller caller) {
    boolean inForce = stored.version() == caller.framework().version();
    return new Version(
        stored.version(),
        inForce,
        stored.inForceFrom(),
        stored.publishedAt(),
        inForce ? Optional.of(caller.framework().changes()) : Optional.empty(),
        stored.sha256().hex());
  }

  public record Versions(List<Version> versions) implements JsonResponse {}

  /**
   * A published version.
   *
   * @param inForce whether it is in force today
   * @param changes its summary of changes, given only for the version in force
   * @param sha256 the hex digest of the published text
   */
  public record Version(
      int version,
      boolean inForce,
      LocalDate inForceFrom,
      Instant publishedAt,
      Optional<String> changes,
      String sha256) {}

  /** A version with its published YAML. */
  public record Published(Version version, String text) implements JsonResponse {}

  /** Withdraws a version before it comes into force. */
  @POST
  @Path("{version}/withdrawal")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response withdraw(@PathParam("version") String version, JsonRequest json) {
    String reason = json.narrative("reason");
    json.validate();
    return PolicyVersionResponse.execute(
        versionService,
        user(),
        new PolicyVersionCommand.WithdrawVersion(requireVersion(version).version(), reason),
        commandOptions().idempotencyKeyOnly());
  }

  /** Compares a version with another, by default its base version. */
  @GET
  @Path("{version}/comparison")
  @RateLimited(RateLimit.POLICY)
  public Compared compare(
      @PathParam("version") String version, @QueryParam("with") @Nullable String with) {
    VersionView newer = requireVersion(version);
    int older = with == null ? newer.basedOn() : QueryParams.page(with);
    PolicyText text = found(newer.policy());
    return new Compared(
        newer.version(),
        older,
        versionService.changes(user(), older, text.text()),
        versionService
            .find(user(), older)
            .flatMap(VersionView::policy)
            .map(was -> versionService.examplesChanged(was, text))
            .orElse(List.of()));
  }

  /** The changed sentences and examples between two versions. */
  public record Compared(
      int version, int with, List<ChangedSentence> changes, List<String> examples)
      implements JsonResponse {}

  private VersionView requireVersion(String version) {
    return PolicyVersionResponse.requireVersion(versionService.all(user()), version);
  }
}
