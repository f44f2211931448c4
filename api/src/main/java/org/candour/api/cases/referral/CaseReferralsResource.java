package org.candour.api.cases.referral;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.cases.HideAddressRequirement;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.ReferralJoinService;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.pathway.ReviewType;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** REST endpoint for the referrals that a case holds. */
@Path("partnerships/{partnership}/cases/{reference}/referrals")
public class CaseReferralsResource extends AbstractResource {
  /** A case's referrals, in the order they joined it. */
  public record Listed(List<Item> referrals) implements JsonResponse {}

  /** One referral, identified by the sequence number of its entry. */
  public record Item(
      long place,
      Optional<String> review,
      boolean openedReview,
      String from,
      LocalDate received,
      boolean withheld,
      List<PublicReferralResponse.SentAnswer> answers) {}

  @Inject ReferralJoinService joins;

  @GET
  public Listed list() {
    return listed(openCase());
  }

  /** Adds the referral in {@code referral}, or that of the case in {@code duplicate}. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(SEVERAL_NARRATIVES)
  @RateLimited(RateLimit.REFERRAL)
  public Response add(JsonRequest json) {
    String target = openCase().reference();
    PublicReferralCommand.AddReferral chosen = AddReferralParser.parse("", target, json);
    new HideAddressRequirement(json).checkWarnings(chosen.warnings());
    Optional<String> duplicate = json.optionalText("duplicate");
    Optional<Typed> typed = json.optionalObject("referral", this::typed);
    if (duplicate.isPresent() == typed.isPresent()) {
      json.addError("referral", "or “duplicate” is required, but not both.", "Send one of them.");
    }
    json.validate();
    return OutcomeResponses.okWithoutETag(
        typed.isPresent()
            ? joins.add(
                user(),
                new ReferralCommand.ReferIntoCase(
                    typed.get().referral(), target, chosen.people(), chosen.warnings()),
                typed.get().options())
            : joins.join(
                user(),
                new ReferralCommand.JoinDuplicate(
                    duplicate.orElseThrow(), target, chosen.people(), chosen.warnings()),
                commandOptions().idempotencyKeyOnly()),
        CaseReferralsResource::listed);
  }

  private record Typed(ReferralCommand.Refer referral, CommandOptions options) {}

  private Typed typed(JsonRequest json) {
    ReferralCommand.Refer referral = CaseCommandParser.referral(json, caller().framework());
    new HideAddressRequirement(json).checkReferral(referral);
    return new Typed(referral, commandOptions().parse(json));
  }

  private static Listed listed(CaseView view) {
    return new Listed(
        view.referrals().all().stream()
            .map(
                referral ->
                    new Item(
                        referral.sequence(),
                        Optional.of(referral.review()).filter(id -> !id.equals(ReviewType.OF_CASE)),
                        referral.openedReview(),
                        referral.from(),
                        referral.received().day(),
                        view.redacted().contains(referral.sequence()),
                        PublicReferralResponse.SentAnswer.in(SentReferral.of(referral))))
            .toList());
  }
}
