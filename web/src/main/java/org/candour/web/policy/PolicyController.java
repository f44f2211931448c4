package org.candour.web.policy;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Caller;
import org.candour.casework.store.StoredFramework;
import org.candour.config.FrameworkReader;
import org.candour.config.Posted;
import org.candour.config.plain.PlainPolicy;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.time.Civil;
import org.candour.web.policy.PolicyPage.WarningView;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Shows the policy in force today in plain language. */
@Path("p/{partnership}/policy")
@Controller
@RequestScoped
public class PolicyController {
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Casework casework;
  @Inject InstantSource clock;

  @GET
  @Paced(Pace.POLICY)
  public Response show(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return pages.show(
        "policy/policy.vm",
        Page.of(caller, MenuSection.POLICY, PolicyPage.TITLE),
        PolicyPage.of(PlainPolicy.of(caller.framework()), next(caller), warnings(caller))
            .leadingTo(doors(caller), caller.runs() ? policy(caller) + "/draft/part" : "")
            .withUpdate(update(caller)));
  }

  private String update(Caller caller) {
    return casework.policyUpdates().isAvailable(caller.who()) ? policy(caller) + "/update" : "";
  }

  /**
   * Returns the action links. The business unit can change the policy, and all users can see its
   * versions.
   */
  private List<Link> doors(Caller caller) {
    String policy = policy(caller);
    List<Link> doors = new ArrayList<>();
    if (caller.runs()) {
      doors.add(
          new Link(
              casework
                  .drafts()
                  .open(caller.who())
                  .map(PolicyController::goOn)
                  .orElse("Change this policy"),
              policy + "/draft",
              true));
      doors.add(
          Link.to(
              "Try it in a sandbox",
              Addresses.of("p", caller.who().partnership().value(), "sandbox")));
    }
    doors.add(Link.to("Versions", policy + "/versions"));
    return doors;
  }

  private static String policy(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "policy");
  }

  private static String goOn(DraftView draft) {
    return "Go on with the draft ("
        + draft.name(draft.newest())
        + ", "
        + Civil.words(Civil.dayOf(draft.newest().at()))
        + ")";
  }

  /** Describes the next version, if one is published to take effect later. */
  private String next(Caller caller) {
    LocalDate today = Civil.dayOf(clock.instant());
    return casework.partnerships().frameworks(caller.who()).stream()
        .filter(f -> f.inForceFrom().isAfter(today))
        .min(Comparator.comparing(StoredFramework::inForceFrom))
        .flatMap(f -> new FrameworkReader().read(f.text().array()).framework())
        .map(PolicyPage::next)
        .orElse("");
  }

  /** Returns the checker's warnings for the version in force. */
  private List<WarningView> warnings(Caller caller) {
    Posted posted = Posted.to(caller.who().partnership(), Civil.dayOf(clock.instant()));
    return casework.partnerships().frameworks(caller.who()).stream()
        .filter(f -> f.version() == caller.framework().version())
        .flatMap(
            f ->
                WarningView.all(
                    f.text().utf8(),
                    new FrameworkReader().read(f.text().array(), posted).warnings())
                    .stream())
        .toList();
  }
}
