package org.candour.web.people.admin;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.people.admin.OperatorAccessService;
import org.candour.application.people.admin.TenantAdminService;
import org.candour.application.people.admin.TenantSummary;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.people.InvitationLinkPage;
import org.jspecify.annotations.Nullable;

/**
 * Lets the operator manage the partnerships of this installation. Responds with 404 to other users.
 */
@Path("operator/partnerships")
@Controller
@RequestScoped
public class OperatorController extends AbstractController {
  /** The operator's start URL. */
  public static final String ADDRESS = "/operator/partnerships";

  private static final String TITLE = "Partnerships";

  @Inject OperatorAccessService operating;
  @Inject PageClock clock;

  @Context
  @SuppressWarnings("NullAway.Init")
  SecurityContext security;

  @GET
  public Response list(@QueryParam("done") @Nullable String done) {
    return PageResponses.show(
        "admin/partnerships.vm",
        Page.plain(TITLE).withBanner(FlashMessage.textFor(done)),
        PartnershipsPage.of(adminService().all(), clock.instant()));
  }

  @GET
  @Path("open")
  public Response form() {
    return form(200, new NewPartnershipForm(adminService(), FormData.empty()), List.of());
  }

  @POST
  @Path("open")
  public Response open(FormData sent, @Context HttpServletRequest request) {
    NewPartnershipForm form = new NewPartnershipForm(adminService(), sent);
    return OutcomePage.of(
        form.adminService().open(form.toRequest()),
        link -> link(link, request),
        (status, reasons) -> form(status, form, reasons));
  }

  private Response form(int status, NewPartnershipForm form, List<Reason> reasons) {
    return PageResponses.show(
        status,
        "admin/open.vm",
        subpage("Create a partnership").failing(!reasons.isEmpty()),
        form.page(reasons));
  }

  /** Issues a new invitation link, which invalidates the previous one. */
  @POST
  @Path("{opened}/link")
  public Response anew(@PathParam("opened") String id, @Context HttpServletRequest request) {
    Outcome<IssuedInvitationLink> made = adminService().reissueLink(of(id).id());
    return OutcomePage.of(
        made, link -> link(link, request), (status, reasons) -> PageResponses.redirectTo(ADDRESS));
  }

  /** Redirects to the list, because a link is shown only once. */
  @GET
  @Path("{opened}/link")
  public Response shownOnce() {
    return PageResponses.redirectTo(ADDRESS);
  }

  private Response link(IssuedInvitationLink link, HttpServletRequest request) {
    return PageResponses.show(
        "admin/link.vm",
        subpage("Invitation link for " + link.name()),
        InvitationLinkPage.of(link, request));
  }

  @GET
  @Path("{opened}/closing")
  public Response closing(@PathParam("opened") String id) {
    TenantSummary tenantSummary = of(id);
    boolean closed = tenantSummary.closed().isPresent();
    return PageResponses.show(
        "admin/closing.vm",
        subpage((closed ? "Reopen " : "Close ") + tenantSummary.name()),
        new ClosePartnershipPage(id, tenantSummary.name(), closed));
  }

  @POST
  @Path("{opened}/closing")
  public Response close(@PathParam("opened") String id, FormData sent) {
    boolean closed = sent.is("close", "yes");
    return OutcomePage.of(
        adminService().close(of(id).id(), closed),
        changed ->
            PageResponses.redirectTo(
                ADDRESS, closed ? FlashMessage.CLOSED : FlashMessage.OPEN_AGAIN),
        (status, reasons) -> PageResponses.redirectTo(ADDRESS));
  }

  private TenantSummary of(String id) {
    return adminService().all().stream()
        .filter(tenantSummary -> tenantSummary.id().equals(id(id)))
        .findFirst()
        .orElseThrow(NotFoundException::new);
  }

  private static PartnershipId id(String id) {
    try {
      return new PartnershipId(id);
    } catch (IllegalArgumentException notOne) {
      throw new NotFoundException(notOne);
    }
  }

  private TenantAdminService adminService() {
    return operating.adminServiceFor(account()).orElseThrow(NotFoundException::new);
  }

  private static Page subpage(String title) {
    return Page.plain(title).withBreadcrumbs(Link.to(TITLE, ADDRESS));
  }
}
