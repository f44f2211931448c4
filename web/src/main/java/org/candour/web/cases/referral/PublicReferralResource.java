package org.candour.web.cases.referral;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.referral.OpenReferralForm;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.http.RateLimiter;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PublicFrame;
import org.candour.web.common.PublicPage;
import org.candour.web.common.form.FormData;
import org.candour.web.common.rendering.TemplateRenderer;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/**
 * Serves the referral form for people without an account. It sets no cookie and needs no CSRF
 * token, because it acts with nobody's authority.
 */
@Path("public/{partnership}/refer")
@RequestScoped
@PublicPage
public class PublicReferralResource extends AbstractController {
  @Inject PublicReferralService referrals;
  @Inject EmailAvailability email;
  @Inject RateLimiter limiter;
  @Inject TemplateRenderer templates;

  @GET
  public Response start() {
    return referrals
        .form(partnership)
        .map(
            open ->
                render(new PublicReferralPages(partnership, open).start(), open.framework().name()))
        .orElseGet(() -> closed(FormData.empty()));
  }

  @GET
  @Path("{type}")
  @RateLimited(RateLimit.REFERRAL)
  public Response form(@PathParam("type") String type) {
    return respond(type, FormData.empty(), PublicReferralFlow::show);
  }

  @POST
  @Path("{type}")
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @RateLimited(RateLimit.REFERRAL)
  public Response check(@PathParam("type") String type, FormData data) {
    return respond(type, data, PublicReferralFlow::check);
  }

  @POST
  @Path("{type}/send")
  @Consumes(MediaType.MULTIPART_FORM_DATA)
  @RateLimited(RateLimit.REFERRAL)
  public Response send(
      @PathParam("type") String type,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable MediaType media,
      @Context HttpServletRequest request,
      InputStream body) {
    ReferralUpload upload;
    try {
      upload =
          new ReferralUpload(
              body, media == null ? "" : media.getParameters().getOrDefault("boundary", ""));
    } catch (IOException malformed) {
      throw new BadRequestException(malformed);
    }
    Response page =
        respond(
            type,
            upload.answers(),
            flow ->
                flow.send(
                    upload,
                    () -> limiter.wait(RateLimit.PUBLIC_REFERRAL, request),
                    email.hasServer()));
    // Unread bytes would be parsed as the next request.
    return upload.skipRest()
        ? page
        : Response.fromResponse(page).header("Connection", "close").build();
  }

  private Response respond(
      String typeId, FormData data, Function<PublicReferralFlow, Response> action) {
    Optional<OpenReferralForm> open = referrals.form(partnership);
    Optional<ReviewType> type = open.flatMap(form -> form.type(typeId));
    if (type.isEmpty()) {
      return closed(data);
    }
    Framework framework = open.orElseThrow().framework();
    var flow =
        new PublicReferralFlow(
            referrals,
            new PublicReferralPages(partnership, open.orElseThrow()),
            ReferralForm.forPublic(type.get(), framework, data),
            now());
    return render(action.apply(flow), framework.name());
  }

  private Response closed(FormData data) {
    return PublicFrame.render(
        PublicReferralFlow.closed(data), "Candour", PublicFrame.GENERAL_PRIVACY, templates::render);
  }

  private Response render(Response response, String heading) {
    return PublicFrame.render(
        response, heading, PublicFrame.privacyOf(partnership), templates::render);
  }
}
