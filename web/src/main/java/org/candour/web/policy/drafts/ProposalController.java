package org.candour.web.policy.drafts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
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
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.policy.VersionService;
import org.candour.casework.policy.VersionView;
import org.candour.casework.request.Caller;
import org.candour.casework.store.policy.PolicyText;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** Shows what a version awaiting approval changes, and records a second person's response. */
@Path("p/{partnership}/policy/proposals/{version: \\d{1,6}}")
@Controller
@RequestScoped
public class ProposalController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("version")
  int version;

  @GET
  @Paced(Pace.POLICY)
  public Response show(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, caller, Done.words(done), Submitted.nothing(), List.of());
  }

  @POST
  @Paced(Pace.POLICY)
  public Response answer(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    boolean approves = said.is("answer", "approve");
    if (!approves && !said.is("answer", "return")) {
      return show(
          422,
          caller,
          "",
          said,
          List.of(FieldError.input("answer", "Choose whether you approve it or return it")));
    }
    Command.OnVersion command =
        approves
            ? new Command.ApproveVersion(version, said.text("text"))
            : new Command.ReturnVersion(version, said.text("text"), said.text("reason"));
    return OutcomePage.of(
        casework.versions().on(caller.who(), command, TermsFields.terms(said)),
        after ->
            Pages.goTo(PolicyAddress.versions(caller), approves ? Done.PUBLISHED : Done.RETURNED),
        (status, reasons) ->
            show(
                status,
                caller,
                "",
                said,
                reasons.stream()
                    .map(r -> FieldError.of(r, r.field().filter("reason"::equals).orElse("")))
                    .toList()));
  }

  private Response show(
      int status, Caller caller, String done, Submitted said, List<FieldError> wrong) {
    VersionView view =
        casework
            .versions()
            .one(caller.who(), version)
            .filter(one -> one.proposed().isPresent())
            .orElseThrow(NotFoundException::new);
    return pages.show(
        status,
        "policy/drafts/proposal.vm",
        PolicyAddress.belowVersions(caller, "Version " + version)
            .failing(!wrong.isEmpty())
            .saying(done),
        ProposalPage.of(
            caller,
            view,
            casework.versions().approvers(caller.who(), view.writers()).isEmpty(),
            told(caller, view),
            said,
            wrong));
  }

  private ProposalPage.Told told(Caller caller, VersionView view) {
    VersionService versions = casework.versions();
    Optional<PolicyText> before =
        versions.one(caller.who(), view.basedOn()).flatMap(VersionView::policy);
    return new ProposalPage.Told(
        before.flatMap(was -> view.policy().map(is -> versions.between(was, is))).orElse(List.of()),
        before
            .flatMap(was -> view.policy().map(is -> versions.examplesChanged(was, is)))
            .orElse(List.of()),
        versions.keptIn(caller.who(), view),
        versions.undoing(caller.who(), view));
  }
}
