package org.candour.api.assurance.evidence;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.assurance.evidence.AgeGroup;
import org.candour.application.assurance.evidence.EvidenceArchive;
import org.candour.application.assurance.evidence.EvidenceSelection;
import org.candour.application.assurance.evidence.EvidenceService;
import org.candour.application.assurance.evidence.FileReason;
import org.candour.application.common.command.Outcome;
import org.candour.http.DownloadResponses;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/** The evidence for an inspector, for the business unit and the scrutineer. */
@Path("partnerships/{partnership}/learning/evidence")
public class EvidenceResource extends AbstractResource {
  /** Enough for a reason for each of several thousand files. */
  private static final int MAX_REQUEST_BYTES = 512 * 1024;

  @Inject EvidenceService evidenceService;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response check(
      @QueryParam("from") @Nullable String from,
      @QueryParam("to") @Nullable String to,
      @QueryParam("about") @Nullable String about,
      @QueryParam("theme") @Nullable String theme) {
    EvidenceSelection selection =
        selection(
            found(evidenceService.choices(user())),
            QueryParams.day("from", from),
            QueryParams.day("to", to),
            Optional.ofNullable(about)
                .map(code -> QueryParams.oneOf("about", code, AgeGroup.class)),
            Optional.ofNullable(theme));
    return OutcomeResponses.okWithoutETag(
        evidenceService.check(user(), selection), EvidenceResponse::of);
  }

  @POST
  @Path("download")
  @Consumes(MediaType.APPLICATION_JSON)
  @Produces(EvidenceArchive.TYPE)
  @MaxBodySize(MAX_REQUEST_BYTES)
  @RateLimited(RateLimit.EXPORT)
  public Response download(JsonRequest json) {
    EvidenceSelection selection =
        selection(
            found(evidenceService.choices(user())),
            json.optionalDay("from"),
            json.optionalDay("to"),
            json.optionalOneOf("about", WireCodes.all(AgeGroup.class)),
            json.optionalText("theme"));
    Map<String, FileReason> reasons = new HashMap<>();
    json.optionalObjects("include", EvidenceResource::inclusion)
        .orElse(List.of())
        .forEach(file -> reasons.put(file.getKey(), file.getValue()));
    json.validate();
    Outcome<EvidenceArchive> outcome = evidenceService.download(user(), selection, reasons);
    return outcome instanceof Outcome.Done<EvidenceArchive> done
        ? DownloadResponses.evidence(done.result())
        : OutcomeResponses.okWithoutETag(outcome, EvidenceArchive::fileName);
  }

  private static Map.Entry<String, FileReason> inclusion(JsonRequest json) {
    return Map.entry(
        json.text("file"),
        json.oneOf("reason", WireCodes.all(FileReason.class), FileReason.IDENTIFIES_NO_ONE));
  }

  private static EvidenceSelection selection(
      EvidenceService.Choices choices,
      Optional<LocalDate> from,
      Optional<LocalDate> to,
      Optional<AgeGroup> about,
      Optional<String> theme) {
    EvidenceSelection year = EvidenceSelection.yearTo(to.orElse(choices.today()));
    return new EvidenceSelection(
        from.orElse(year.from()), year.to(), about, theme.filter(id -> !id.isEmpty()));
  }
}
