package org.candour.web.operator;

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
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.command.Outcome;
import org.candour.casework.secret.MadeLink;
import org.candour.operating.OpenPartnership;
import org.candour.operating.Operating;
import org.candour.operating.OperatorDesk;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.people.HandedLink;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.Now;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/**
 * Lets the operator manage the partnerships of this installation. Responds with 404 to other users.
 */
@Path("operator/partnerships")
@Controller
@RequestScoped
public class OperatorController {
  /** The operator's start URL. */
  public static final String ADDRESS = "/operator/partnerships";

  private static final String TITLE = "Partnerships on this service";

  @Inject Operating operating;
  @Inject Pages pages;
  @Inject Now now;

  @Context
  @SuppressWarnings("NullAway.Init")
  SecurityContext security;

  @GET
  public Response list(@QueryParam("done") @Nullable String done) {
    return pages.show(
        "operator/partnerships.vm",
        Page.plain(TITLE).saying(Done.words(done)),
        PartnershipsPage.of(desk().all(), now.instant()));
  }

  @GET
  @Path("open")
  public Response form() {
    return form(200, new OpeningForm(desk(), Submitted.nothing()), List.of());
  }

  @POST
  @Path("open")
  public Response open(MultivaluedMap<String, String> sent, @Context HttpServletRequest request) {
    OpeningForm form = new OpeningForm(desk(), new Submitted(sent));
    return OutcomePage.of(
        form.desk().open(form.wanted()),
        link -> link(link, request),
        (status, reasons) -> form(status, form, reasons));
  }

  private Response form(int status, OpeningForm form, List<Reason> reasons) {
    return pages.show(
        status,
        "operator/open.vm",
        below("Open a partnership").failing(!reasons.isEmpty()),
        form.page(reasons));
  }

  /** Issues a new invitation link, which invalidates the previous one. */
  @POST
  @Path("{opened}/link")
  public Response anew(@PathParam("opened") String id, @Context HttpServletRequest request) {
    Outcome<MadeLink> made = desk().linkAnew(of(id).id());
    return OutcomePage.of(
        made, link -> link(link, request), (status, reasons) -> Pages.goTo(ADDRESS));
  }

  /** Redirects to the list, because a link is shown only once. */
  @GET
  @Path("{opened}/link")
  public Response shownOnce() {
    return Pages.goTo(ADDRESS);
  }

  private Response link(MadeLink link, HttpServletRequest request) {
    return pages.show(
        "operator/link.vm", below("A link for " + link.name()), HandedLink.of(link, request));
  }

  @GET
  @Path("{opened}/closing")
  public Response closing(@PathParam("opened") String id) {
    OpenPartnership its = of(id);
    boolean closed = its.closed().isPresent();
    return pages.show(
        "operator/closing.vm",
        below((closed ? "Open again: " : "Close: ") + its.name()),
        new ClosingPage(id, its.name(), closed));
  }

  @POST
  @Path("{opened}/closing")
  public Response close(@PathParam("opened") String id, MultivaluedMap<String, String> sent) {
    boolean closed = new Submitted(sent).is("close", "yes");
    return OutcomePage.of(
        desk().close(of(id).id(), closed),
        changed -> Pages.goTo(ADDRESS, closed ? Done.CLOSED : Done.OPEN_AGAIN),
        (status, reasons) -> Pages.goTo(ADDRESS));
  }

  private OpenPartnership of(String id) {
    return desk().all().stream()
        .filter(one -> one.id().equals(id(id)))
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

  private OperatorDesk desk() {
    return operating.as(PageCallers.person(security)).orElseThrow(NotFoundException::new);
  }

  private static Page below(String title) {
    return Page.plain(title).under(Link.to(TITLE, ADDRESS));
  }
}
