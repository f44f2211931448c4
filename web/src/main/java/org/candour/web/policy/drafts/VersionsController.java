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
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.policy.VersionView;
import org.candour.casework.request.Caller;
import org.candour.config.Posted;
import org.candour.config.form.ReadDraft;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.policy.PolicyPage;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** Lists and shows the versions of a policy, and withdraws one that has not yet taken effect. */
@Path("p/{partnership}/policy/versions")
@Controller
@RequestScoped
public class VersionsController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response all(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return pages.show(
        "policy/drafts/versions.vm",
        PolicyAddress.page(caller, "Versions").saying(Done.words(done)),
        VersionsPage.of(
            caller,
            casework.versions().all(caller.who()),
            casework.templates().all(caller.who()),
            new ComparedTexts(casework, caller).choices()));
  }

  /** Shows any version in plain language, including one awaiting approval. */
  @GET
  @Path("{version: \\d{1,6}}")
  @Paced(Pace.POLICY)
  public Response one(@PathParam("version") int version, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    VersionView view = version(caller, version);
    String text = view.policy().orElseThrow(NotFoundException::new).text();
    ReadDraft read = ReadDraft.of(text, Posted.to(caller.who().partnership(), view.from()));
    return pages.show(
        "policy/policy.vm",
        PolicyAddress.belowVersions(caller, "Version " + version),
        PolicyPage.of(
            read.policy().orElseThrow(NotFoundException::new),
            view.stands().words() + ".",
            PolicyPage.WarningView.all(text, read.warnings())));
  }

  private VersionView version(Caller caller, int version) {
    return casework.versions().one(caller.who(), version).orElseThrow(NotFoundException::new);
  }

  @GET
  @Path("{version: \\d{1,6}}/withdrawal")
  @Paced(Pace.POLICY)
  public Response withdrawal(@PathParam("version") int version, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return withdrawal(200, caller, version, Submitted.nothing(), List.of());
  }

  @POST
  @Path("{version: \\d{1,6}}/withdrawal")
  @Paced(Pace.POLICY)
  public Response withdraw(
      @PathParam("version") int version,
      MultivaluedMap<String, String> sent,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    return OutcomePage.of(
        casework
            .versions()
            .on(
                caller.who(),
                new Command.WithdrawVersion(version, said.text("reason")),
                TermsFields.terms(said)),
        done -> Pages.goTo(PolicyAddress.versions(caller), Done.VERSION_WITHDRAWN),
        (status, reasons) ->
            withdrawal(
                status,
                caller,
                version,
                said,
                reasons.stream()
                    .map(r -> FieldError.of(r, r.field().filter("reason"::equals).orElse("")))
                    .toList()));
  }

  private Response withdrawal(
      int status, Caller caller, int version, Submitted said, List<FieldError> wrong) {
    if (!caller.runs()) {
      throw new NotFoundException();
    }
    VersionView view = version(caller, version);
    return pages.show(
        status,
        "policy/drafts/withdrawal.vm",
        PolicyAddress.belowVersions(caller, "Withdraw version " + version)
            .failing(!wrong.isEmpty()),
        WithdrawalPage.of(caller, view, casework.versions().keep(caller.who(), view), said, wrong));
  }
}
