package org.candour.web.signin;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.request.Lists.Membership;
import org.candour.operating.Operating;
import org.candour.scrutiny.Scrutiny;
import org.candour.tenancy.PersonId;
import org.candour.web.operator.OperatorController;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.KeptHere;
import org.candour.web.shared.Link;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/**
 * Handles the home page. Redirects a user with one partnership to its work list and shows other
 * users a choice. Any form saved when the user's session ended is offered first.
 */
@Path("")
@Controller
@RequestScoped
public class FrontDoorController {
  @Inject Casework casework;
  @Inject Scrutiny scrutiny;
  @Inject Operating operating;
  @Inject KeptHere kept;
  @Inject Pages pages;

  @GET
  public Response enter(
      @QueryParam("later") @DefaultValue("") String later,
      @Context HttpServletRequest request,
      @Context SecurityContext security) {
    PersonId person = PageCallers.person(security);
    if (later.isEmpty() && !kept.of(person, request).isEmpty()) {
      return Pages.goTo(KeptController.ADDRESS);
    }
    List<Membership> all = casework.partnerships().of(person);
    boolean operates = operating.isFor(person);
    if (all.isEmpty() && operates) {
      return Pages.goTo(OperatorController.ADDRESS);
    }
    return all.size() == 1 && !operates
        ? Pages.goTo(work(all.get(0)))
        : pages.show(
            "signin/choose.vm",
            Page.plain("Choose a partnership"),
            new Choices(
                all.stream().map(m -> Link.to(m.name(), work(m))).toList(),
                scrutiny.scrutinises(person),
                operates));
  }

  /**
   * The destinations available to the user.
   *
   * @param scrutinises whether the user may compare partnerships
   * @param operates whether the user is an operator, who opens and closes partnerships
   */
  public record Choices(List<Link> partnerships, boolean scrutinises, boolean operates) {}

  private static String work(Membership in) {
    return Addresses.of("p", in.partnership(), "work");
  }
}
