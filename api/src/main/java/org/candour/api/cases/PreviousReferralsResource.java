package org.candour.api.cases;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.engine.family.SubjectFields;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/**
 * REST endpoint that finds earlier cases about the same person. Uses POST to keep names out of
 * URLs.
 */
@Path("partnerships/{partnership}/referred-before")
public class PreviousReferralsResource extends AbstractResource {
  @Inject ListService listService;

  /** Returns the cases accessible to the caller that match a referral's facts. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(SEVERAL_NARRATIVES)
  @RateLimited(RateLimit.COMPARISON)
  public CaseSearchResponse find(JsonRequest json) {
    Caller caller = caller();
    Facts facts =
        new Facts(FrameworkAnswerParsers.facts(caller.framework()).parseAll(json, "facts"))
            .meaning(caller.framework().meanings());
    Optional<ReferralCommand.ReferredFamily> family =
        FamilyCommandParser.referred(json, caller.framework());
    List<Map<String, Value>> relatives =
        family.map(ReferralCommand.ReferredFamily::relatives).orElse(List.of());
    json.validate();
    Facts ofEveryone =
        new SubjectFields(caller.framework())
            .ofReferral(
                facts,
                relatives,
                family.map(ReferralCommand.ReferredFamily::subjects).orElse(Map.of()));
    return CaseSearchResponse.of(listService.referredBefore(caller.user(), ofEveryone, relatives));
  }
}
