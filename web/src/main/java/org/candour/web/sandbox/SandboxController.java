package org.candour.web.sandbox;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.request.Caller;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.operating.sandbox.SandboxState;
import org.candour.operating.sandbox.Sandboxing;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.sandbox.note.SandboxNote;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/**
 * Manages a partnership's sandbox. From the partnership it opens, enters or closes one; inside, it
 * advances the clock and switches persona.
 */
@Path("p/{partnership}/sandbox")
@Controller
@RequestScoped
public class SandboxController {
  private static final int WEEK = 7;

  @Inject Sandboxing sandboxing;
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest request;

  @GET
  public Response show(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    Optional<SandboxState> inside = inside();
    if (inside.isPresent()) {
      return pages.show(
          "sandbox/inside.vm",
          Page.plain("Sandbox"),
          InsidePage.of(inside.get(), Addresses.of("p", partnership)));
    }
    return outside(200, callers.enter(partnership, security), List.of(), Done.words(done));
  }

  private Response outside(int status, Caller caller, List<Reason> wrong, String done) {
    return pages.show(
        status,
        "sandbox/outside.vm",
        Page.of(caller, MenuSection.POLICY, "Try your policy in a sandbox")
            .failing(!wrong.isEmpty())
            .saying(done),
        OutsidePage.of(
            Addresses.of("p", partnership),
            sandboxing.of(caller.who().partnership()),
            casework.drafts().open(caller.who()).filter(draft -> caller.runs()),
            caller.runs(),
            wrong.stream().map(reason -> FieldError.of(reason, "")).toList()));
  }

  @POST
  @Paced(Pace.REFERRAL)
  public Response change(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Submitted said = new Submitted(sent);
    if (inside().isEmpty()) {
      return fromOutside(callers.enter(partnership, security), said);
    }
    PartnershipId sandbox = new PartnershipId(partnership);
    SandboxState state = inside().get();
    switch (said.text("go")) {
      case "day" -> sandboxing.forward(sandbox, 1);
      case "week" -> sandboxing.forward(sandbox, WEEK);
      case "next" -> sandboxing.toTheNextDue(state);
      default -> said.person("plays").ifPresent(plays -> sandboxing.play(sandbox, person(), plays));
    }
    return Pages.goTo(work(sandbox));
  }

  /** Opens a sandbox with the policy in force or a draft, or closes it. */
  private Response fromOutside(Caller caller, Submitted said) {
    if (said.text("go").equals("close")) {
      String url = Addresses.of("p", partnership, "sandbox");
      return sandboxing.close(caller) ? Pages.goTo(url, Done.SANDBOX_CLOSED) : Pages.goTo(url);
    }
    String draft = said.text("draft");
    return OutcomePage.of(
        draft.isEmpty() ? sandboxing.begin(caller) : sandboxing.begin(caller, draft),
        sandbox -> Pages.goTo(Addresses.of("p", sandbox.value(), "sandbox")),
        (status, reasons) -> outside(status, caller, reasons, ""));
  }

  private PersonId person() {
    return (PersonId) request.getAttribute(SandboxParts.PERSON);
  }

  private Optional<SandboxState> inside() {
    return Optional.ofNullable(request.getAttribute(SandboxNote.OF_REQUEST))
        .map(SandboxState.class::cast);
  }

  private static String work(PartnershipId sandbox) {
    return Addresses.of("p", sandbox.value(), "work");
  }
}
