package org.candour.web.moves;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.RedirectionException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.net.URI;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.moves.TrialService;
import org.candour.casework.moves.TrialView;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Caller;
import org.candour.config.FrameworkReader;
import org.candour.proof.Octets;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Dry-runs a draft policy against the open cases before it takes effect. */
@Path("p/{partnership}/policy/draft/trial")
@Controller
@RequestScoped
public class DraftTrialController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  /**
   * View model of a draft's dry run.
   *
   * @param draft the URL of the draft
   * @param changed whether the draft has changed since the dry run
   * @param sound whether it has no validation errors, so that it can be run
   */
  public record DraftTrialPage(
      String title, String draft, boolean runs, boolean changed, boolean sound, TrialPage trial) {}

  @GET
  public Response show(@Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    DraftView draft = draft(caller);
    Optional<TrialView> tried = casework.trials().view(caller.who(), name(draft));
    String base = Addresses.of("p", partnership);
    return pages.show(
        "moves/draft.vm",
        Page.of(caller, MenuSection.POLICY, "The draft and the running cases")
            .under(Link.to("Draft", home())),
        new DraftTrialPage(
            draft.draft().title(),
            home(),
            caller.runs(),
            tried.filter(its -> !its.textHash().equals(text(draft).sha256())).isPresent(),
            new FrameworkReader().read(text(draft).array()).framework().isPresent(),
            tried.map(its -> TrialPage.of(its, base)).orElseGet(TrialPage::none)));
  }

  @POST
  public Response act(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    DraftView draft = draft(caller);
    if (new Submitted(sent).is("do", "stop-trying")) {
      casework.trials().stop(caller.who(), name(draft));
    } else if (casework.trials().begin(caller.who(), name(draft), text(draft)).isEmpty()) {
      throw new NotFoundException();
    }
    return Pages.goTo(home() + "/trial");
  }

  private String home() {
    return Addresses.of("p", partnership, "policy", "draft");
  }

  /**
   * Loads the draft. If there is none, redirects to the draft page, which explains how to start
   * one.
   */
  private DraftView draft(Caller caller) {
    if (!caller.runs() && !caller.scrutinises()) {
      throw new NotFoundException();
    }
    return casework
        .drafts()
        .open(caller.who())
        .orElseThrow(() -> new RedirectionException(Response.Status.SEE_OTHER, URI.create(home())));
  }

  private static String name(DraftView draft) {
    return TrialService.draft(draft.draft().id());
  }

  private static Octets text(DraftView draft) {
    return Octets.utf8(draft.policy().text());
  }
}
