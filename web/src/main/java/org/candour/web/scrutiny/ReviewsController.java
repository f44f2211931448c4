package org.candour.web.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.time.LocalDate;
import java.util.List;
import org.candour.casework.request.Caller;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.scrutiny.Scrutiny;
import org.candour.time.Civil;
import org.candour.web.shared.Link;
import org.candour.web.shared.Now;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Lists the reviews behind a partnership's figures. */
@Path("p/{partnership}/scrutiny")
@Controller
@RequestScoped
public class ReviewsController {
  @Inject Scrutiny scrutiny;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Now now;

  /** Shows the list to the scrutineer or the business unit. */
  @GET
  @Paced(Pace.COMPARISON)
  public Response reviews(
      @PathParam("partnership") String partnership,
      @QueryParam("received") @DefaultValue("") String received,
      @QueryParam("show") @DefaultValue("") String show,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    LocalDate today = Civil.dayOf(now.instant());
    Asked asked = Asked.of(received, today);
    List<ReviewFigures> all =
        scrutiny.reviews(caller.who(), asked.period()).orElseThrow(NotFoundException::new);
    List<Link> periods = asked.links(ScrutinyAddress.reviews(caller), today);
    return pages.show(
        "scrutiny/reviews.vm",
        ScrutinyAddress.page(caller, "Scrutiny"),
        ReviewsPage.of(all, caller, asked, periods, show));
  }
}
