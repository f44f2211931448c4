package org.candour.web.people.admin;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.people.admin.OperatorAccessService;
import org.candour.application.people.admin.TenantAdminService;
import org.candour.application.people.admin.TenantSummary;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.people.InvitationLinkPage;

/**
 * Lets the operator manage the partnerships of this installation. Responds with 404 to other users.
 */
@Path("operator/partnerships")
public class OperatorController extends AbstractPageController {
  /** The operator's start URL. */
  public static final String ADDRESS = "/operator/partnerships";

  private static final String TITLE = "Partnerships";
  private static final String CREATE_TITLE = "Create a partnership";

  @Inject OperatorAccessService operating;
  @Inject PageClock clock;

  @GET
  public Response list() {
    return PageResponses.show(
        "admin/partnerships.vm",
        Page.plain(TITLE),
        PartnershipsPage.of(adminService().all(), clock.instant()));
  }

  @GET
  @Path("open")
  public Response form() {
    return new NewPartnershipForm(adminService()).flow(subpage(CREATE_TITLE)).show();
  }

  @POST
  @Path("open")
  public Response open(FormData data) {
    NewPartnershipForm form = new NewPartnershipForm(adminService());
    return form.flow(subpage(CREATE_TITLE))
        .submit(data, options -> form.adminService().open(form.toRequest(data)), this::link);
  }

  /** Issues a new invitation link, which invalidates the previous one. */
  @POST
  @Path("{opened}/link")
  public Response reissueLink(@PathParam("opened") String id) {
    Outcome<IssuedInvitationLink> made = adminService().reissueLink(tenant(id).id());
    return made instanceof Outcome.Done<IssuedInvitationLink> done
        ? link(done.result())
        : unchanged(made);
  }

  /** Redirects to the list, because a link is shown only once. */
  @GET
  @Path("{opened}/link")
  public Response shownOnce() {
    return PageResponses.redirectTo(ADDRESS);
  }

  private Response link(IssuedInvitationLink link) {
    return PageResponses.show(
        "admin/link.vm",
        subpage("Invitation link for " + link.name()),
        InvitationLinkPage.of(link, request));
  }

  @GET
  @Path("{opened}/closing")
  public Response closing(@PathParam("opened") String id) {
    TenantSummary tenantSummary = tenant(id);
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
    FlashMessage message = closed ? FlashMessage.CLOSED : FlashMessage.OPEN_AGAIN;
    Outcome<?> outcome = adminService().close(tenant(id).id(), closed);
    return outcome instanceof Outcome.Done<?>
        ? PageResponses.redirectTo(ADDRESS, message)
        : unchanged(outcome);
  }

  /** A button that no longer applies leads back to the list, which shows the current state. */
  private static Response unchanged(Outcome<?> failure) {
    require(!(failure instanceof Outcome.NotFound<?>));
    return PageResponses.redirectTo(ADDRESS);
  }

  private TenantSummary tenant(String id) {
    PartnershipId wanted = found(PartnershipId.parse(id));
    return adminService().all().stream()
        .filter(tenantSummary -> tenantSummary.id().equals(wanted))
        .findFirst()
        .orElseThrow(NotFoundException::new);
  }

  private TenantAdminService adminService() {
    return found(operating.adminServiceFor(account()));
  }

  private static Page subpage(String title) {
    return Page.plain(title).withBreadcrumbs(Link.to(TITLE, ADDRESS));
  }

  /** View model of the confirmation for closing or reopening a partnership. */
  public record ClosePartnershipPage(String id, String name, boolean closed) {}
}
