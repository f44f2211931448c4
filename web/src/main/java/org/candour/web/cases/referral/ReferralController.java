package org.candour.web.cases.referral;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.files.FileSize;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.referral.ReferralDraft;
import org.candour.application.cases.referral.ReferralDraftService;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.Ids;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.MenuSection;
import org.candour.web.common.OptionCard;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Refers a new case: choose the review type, fill in its sections, check them and submit. */
@Path("p/{partnership}/refer")
public class ReferralController extends AbstractPageController {
  @Inject ListService listService;
  @Inject ReferralDraftService drafts;
  @Inject PageClock clock;

  @GET
  public Response types() {
    MemberReferralChannel channel = channel();
    Caller caller = channel.caller();
    List<OptionCard> unsent =
        drafts.unsent(channel.owner()).stream()
            .flatMap(
                draft ->
                    caller.framework().pathway(draft.type()).stream()
                        .map(
                            type ->
                                new OptionCard(
                                    type.name(),
                                    "Last opened "
                                        + LondonTime.format(
                                            draft.until().minus(channel.owner().retention())),
                                    channel.startUrl() + Urls.of(type.id(), draft.id()))))
            .toList();
    List<ReviewTypeOption> types = ReviewTypeOption.of(caller, channel.startUrl());
    if (types.size() == 1 && unsent.isEmpty()) {
      return PageResponses.redirectTo(types.get(0).href());
    }
    return PageResponses.show(
        "cases/referral/types.vm",
        Page.of(caller, MenuSection.REFER, "Refer a case"),
        new ReviewTypeChoicePage("", "", types, unsent));
  }

  @GET
  @Path("{type}")
  public Response form(@PathParam("type") String type) {
    return journey(type, Ids.next(now())).begin();
  }

  @GET
  @Path("{type}/{draft}/{section}")
  public Response section(
      @PathParam("type") String type,
      @PathParam("draft") String draft,
      @PathParam("section") String section,
      @QueryParam("errors") boolean errors,
      @QueryParam("stage") @DefaultValue("") String stage) {
    return respond(type, draft, FormData.empty(), journey -> journey.show(section, errors, stage));
  }

  @POST
  @Path("{type}/{draft}/{section}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @RateLimited(RateLimit.REFERRAL)
  public Response save(
      @PathParam("type") String type,
      @PathParam("draft") String draft,
      @PathParam("section") String section,
      FormData data) {
    return respond(type, draft, data, journey -> journey.post(section, data));
  }

  /** Asks which case the referral joins, and what becomes of its people. */
  @GET
  @Path("{type}/{draft}/add")
  public Response joining(
      @PathParam("type") String type,
      @PathParam("draft") String draft,
      @QueryParam("case") @DefaultValue("") String target) {
    return whenReadyToJoin(type, draft, form -> channel().joining(draft, form).show(target));
  }

  @POST
  @Path("{type}/{draft}/add")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @RateLimited(RateLimit.REFERRAL)
  public Response join(
      @PathParam("type") String type, @PathParam("draft") String draft, FormData data) {
    return whenReadyToJoin(type, draft, form -> channel().join(draft, form, data));
  }

  private Response whenReadyToJoin(
      String type, String draft, Function<ReferralForm, Response> action) {
    require(caller().canManageCases());
    return respond(type, draft, FormData.empty(), journey -> journey.whenComplete(action));
  }

  @POST
  @Path("{type}/{draft}/upload")
  @AcceptsFileUpload
  @MaxBodySize(ReferralFileStore.MAX_BYTES)
  @RateLimited(RateLimit.REFERRAL)
  public Response upload(
      @PathParam("type") String type,
      @PathParam("draft") String draft,
      @QueryParam("go") @DefaultValue("") String button) {
    ReferralJourney journey = journey(type, draft);
    Optional<UploadedFormFile> file = UploadedFormFile.of(request);
    return file.filter(UploadedFormFile::tooLarge).isPresent()
        ? journey.refuseFile(
            "Select a file of up to "
                + FileSize.format(drafts.largestFile(journey.channel().owner())))
        : journey.upload(
            button,
            file.map(
                sent ->
                    new IncomingFile(
                        sent.name(), new ByteArrayInputStream(sent.content().array()))));
  }

  /** Gives back the answers of a draft whose type the policy no longer has. */
  private Response respond(
      String type, String draft, FormData posted, Function<ReferralJourney, Response> action) {
    MemberReferralChannel channel = channel();
    if (channel.caller().framework().reviews().containsKey(type)) {
      return action.apply(journey(channel, type, draft));
    }
    Optional<ReferralDraft> saved = drafts.find(channel.owner(), draft);
    require(saved.isPresent());
    return PageResponses.show(
        Response.Status.CONFLICT.getStatusCode(),
        "cases/referral/notice.vm",
        Page.of(channel.caller(), MenuSection.REFER, "This type of review has been withdrawn"),
        new ReferralNoticePage(
            true,
            "The policy changed while you were filling in this form.",
            ReferralAnswersPage.asTyped(
                ReferralEdits.replace(
                    ReferralJourney.answers(saved), posted.fields()::containsKey, posted)),
            "Start a new referral",
            channel.startUrl()));
  }

  private ReferralJourney journey(String type, String draft) {
    return journey(channel(), type, draft);
  }

  private ReferralJourney journey(MemberReferralChannel channel, String type, String draft) {
    return new ReferralJourney(
        channel,
        ReferralForm.blank(type, channel.caller(), Optional.empty()),
        draft,
        clock.instant());
  }

  private MemberReferralChannel channel() {
    return new MemberReferralChannel(caller(), drafts, caseService, listService);
  }
}
