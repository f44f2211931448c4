package org.candour.web.policy.drafts;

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
import org.candour.casework.Casework;
import org.candour.casework.request.Caller;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Compares two policy texts, each of which is a version, the draft or a template. */
@Path("p/{partnership}/policy/versions/compare")
@Controller
@RequestScoped
public class CompareController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @GET
  @Paced(Pace.POLICY)
  public Response compare(
      @PathParam("partnership") String partnership,
      @QueryParam("from") @DefaultValue("") String from,
      @QueryParam("to") @DefaultValue(ComparedTexts.DRAFT) String to,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    ComparedTexts texts = new ComparedTexts(casework, caller);
    ComparedTexts.Text older = texts.of(from).orElseThrow(NotFoundException::new);
    ComparedTexts.Text newer = texts.of(to).orElseThrow(NotFoundException::new);
    return pages.show(
        "policy/drafts/compare.vm",
        PolicyAddress.belowVersions(caller, "Versions compared"),
        VersionsComparedPage.of(
            caller,
            older,
            newer,
            casework.versions().between(older.policy(), newer.policy()),
            texts.choices()));
  }
}
