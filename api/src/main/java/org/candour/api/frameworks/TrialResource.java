package org.candour.api.frameworks;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.candour.api.edge.ApiCallers;
import org.candour.api.json.JsonBody;
import org.candour.config.FrameworkReader;
import org.candour.config.Posted;
import org.candour.config.ReadFramework;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.defect.Defect;
import org.candour.config.example.Result;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.tenancy.PartnershipId;
import org.candour.time.Civil;

/**
 * REST endpoint that checks a framework without publishing it, or runs examples against a published
 * version. Returns all validation errors and runs every example in the engine. Nothing is stored.
 */
@Path("partnerships/{partnership}/frameworks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class TrialResource {
  private static final String YAML = "application/yaml";
  private static final int LARGEST = 1024 * 1024;
  private static final Duration LONGEST = Duration.ofSeconds(20);

  @Inject ApiCallers callers;
  @Inject PublishedVersions published;
  @Inject InstantSource clock;

  /** Validates a whole framework and runs its examples. */
  @POST
  @Path("trial")
  @Paced(Pace.TRIAL)
  @Consumes(YAML)
  @AtMost(LARGEST)
  public Trial framework(@PathParam("partnership") String partnership, byte[] yaml) {
    PartnershipId here = callers.caller(partnership).who().partnership();
    return played(new FrameworkReader().read(yaml, Posted.to(here, Civil.dayOf(clock.instant()))));
  }

  /** Runs a separate document of examples against a published version. */
  @POST
  @Path("{version}/trial")
  @Paced(Pace.TRIAL)
  @Consumes(YAML)
  @AtMost(LARGEST)
  public Trial examples(
      @PathParam("partnership") String partnership,
      @PathParam("version") String version,
      byte[] yaml) {
    return played(
        new FrameworkReader().examples(published.one(callers.caller(partnership), version), yaml));
  }

  private static Trial played(ReadFramework reading) {
    List<ExampleBody> examples =
        reading
            .framework()
            .map(
                f ->
                    reading.examples().run(f, BankHolidays.of(f.bankHolidays()), LONGEST).stream()
                        .map(ExampleBody::of)
                        .toList())
            .orElse(List.of());
    return new Trial(
        reading.defects().isEmpty() && examples.stream().allMatch(ExampleBody::holds),
        reading.defects().stream().map(DefectBody::of).toList(),
        reading.warnings().stream().map(DefectBody::of).toList(),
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
      List<DefectBody> defects,
      List<DefectBody> warnings,
      List<ExampleBody> examples)
      implements JsonBody {}

  /** A validation error with its location and suggested fix. */
  public record DefectBody(String path, int line, int column, String says, String mend) {
    public static DefectBody of(Defect defect) {
      return new DefectBody(
          defect.place().path(),
          defect.place().line(),
          defect.place().column(),
          defect.says(),
          defect.mend());
    }
  }

  /**
   * The result of one example.
   *
   * @param rules the rules it covers
   * @param differences how the outcome differed from what was expected
   */
  public record ExampleBody(
      String id,
      String name,
      int line,
      List<String> rules,
      boolean holds,
      List<String> differences) {
    static ExampleBody of(Result result) {
      return new ExampleBody(
          result.id(),
          result.name(),
          result.place().line(),
          result.rules().stream().sorted().toList(),
          result.holds(),
          result.differences());
    }
  }
}
