package org.candour.web.records.privacy;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.records.privacy.PrivacyNotice;
import org.candour.application.records.privacy.PrivacyNoticeService;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.http.PublicUrl;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PublicFrame;
import org.candour.web.common.PublicPage;
import org.candour.web.common.rendering.TemplateRenderer;

/**
 * Serves the privacy notice to visitors. It renders the page itself, so that no cookie is set. A
 * partnership that is not public gets the general notice, exactly as one that does not exist.
 */
@Path("public/{partnership}/privacy")
@PublicPage
public class PublicPrivacyNoticeResource extends AbstractController {
  @Inject PrivacyNoticeService notices;
  @Inject SessionLimits limits;
  @Inject TemplateRenderer templates;

  @GET
  public Response read() {
    List<CookieRow> cookies = CookieRow.all(PublicUrl.fromConfig(), limits);
    Optional<PrivacyNotice> notice = PartnershipId.parse(partnership).flatMap(notices::findPublic);
    PublicFrame frame =
        new PublicFrame(
            PrivacyNoticePage.TITLE,
            notice.map(PrivacyNotice::name).orElse("Candour"),
            "",
            notice.isPresent() ? PublicFrame.privacyOf(partnership) : PublicFrame.GENERAL_PRIVACY);
    PrivacyNoticePage view =
        notice
            .map(found -> PrivacyNoticePage.of(found, cookies))
            .orElseGet(() -> PrivacyNoticePage.general(cookies));
    return Response.ok(
            templates.render("privacy/public.vm", Map.of("frame", frame, "view", view)),
            "text/html;charset=UTF-8")
        .build();
  }
}
