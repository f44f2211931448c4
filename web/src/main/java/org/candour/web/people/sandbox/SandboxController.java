package org.candour.web.people.sandbox;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.people.sandbox.SandboxState;
import org.candour.application.policy.DraftService;
import org.candour.application.records.sandbox.SandboxService;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.people.sandbox.note.SandboxBanner;

/**
 * Manages a partnership's sandbox. From the partnership it opens, enters or closes one; inside, it
 * advances the clock and switches persona.
 */
@Path("p/{partnership}/sandbox")
public class SandboxController extends AbstractPageController {
  private static final int WEEK = 7;

  @Inject SandboxService sandboxService;
  @Inject DraftService draftService;

  @GET
  public Response show() {
    Optional<SandboxState> inside = currentSandbox();
    if (inside.isPresent()) {
      return PageResponses.show(
          "sandbox/inside.vm",
          Page.plain("Practice area"),
          SandboxControlsPage.of(inside.get(), Urls.of("p", partnership)));
    }
    return launchFlow(caller(), false).show();
  }

  private FormFlow launchFlow(Caller caller, boolean closing) {
    Page layout = Page.of(caller, MenuSection.POLICY, "Try your policy in a practice area");
    return FormFlow.of("sandbox/outside.vm", layout, form -> launchPage(caller, closing));
  }

  private SandboxLaunchPage launchPage(Caller caller, boolean closing) {
    return SandboxLaunchPage.of(
        Urls.of("p", partnership),
        sandboxService.of(caller.user().partnership()),
        draftService.open(caller.user()).filter(draft -> caller.canManageSettings()),
        caller.canManageSettings(),
        closing);
  }

  @POST
  @RateLimited(RateLimit.REFERRAL)
  public Response change(FormData formData) {
    if (currentSandbox().isEmpty()) {
      return openOrClose(caller(), formData);
    }
    PartnershipId sandbox = new PartnershipId(partnership);
    SandboxState state = currentSandbox().get();
    switch (formData.text("go")) {
      case "day" -> sandboxService.advanceClock(sandbox, 1);
      case "week" -> sandboxService.advanceClock(sandbox, WEEK);
      case "next" -> sandboxService.advanceToNextDeadline(state);
      default ->
          formData
              .person("plays")
              .ifPresent(plays -> sandboxService.actAs(sandbox, realUser(), plays));
    }
    return PageResponses.redirectTo(Urls.of("p", partnership, "work"));
  }

  /** Opens a sandbox with the policy in force or a draft, or closes it. */
  private Response openOrClose(Caller caller, FormData formData) {
    if (formData.text("go").equals("close")) {
      return launchFlow(caller, true).show();
    }
    if (formData.text("go").equals("erase")) {
      String url = Urls.of("p", partnership, "sandbox");
      return sandboxService.close(caller)
          ? PageResponses.redirectTo(url, FlashMessage.SANDBOX_CLOSED)
          : PageResponses.redirectTo(url);
    }
    String draft = formData.text("draft");
    return launchFlow(caller, false)
        .submit(
            formData,
            options ->
                draft.isEmpty()
                    ? sandboxService.begin(caller)
                    : sandboxService.begin(caller, draft),
            sandbox -> PageResponses.redirectTo(Urls.of("p", sandbox.value(), "sandbox")));
  }

  private PersonId realUser() {
    return (PersonId) request.getAttribute(SandboxImpersonationFilter.PERSON);
  }

  private Optional<SandboxState> currentSandbox() {
    return SandboxBanner.state(request);
  }

  /**
   * View model of the controls inside a sandbox: its clock, and the people whom the user can act
   * as.
   */
  public record SandboxControlsPage(
      String here, String work, String out, boolean plays, List<Persona> people) {
    public SandboxControlsPage {
      people = List.copyOf(people);
    }

    /** A person whom the user can act as. */
    public record Persona(String id, String name, boolean mine) {}

    static SandboxControlsPage of(SandboxState state, String base) {
      String currentPersona = state.plays().map(PersonId::value).orElse("");
      return new SandboxControlsPage(
          base + "/sandbox",
          base + "/work",
          Urls.of("p", state.whose().value(), "work"),
          !currentPersona.isEmpty(),
          state.people().stream()
              .map(
                  personRow ->
                      new Persona(
                          personRow.person().value(),
                          personRow.name(),
                          personRow.person().value().equals(currentPersona)))
              .toList());
    }
  }
}
