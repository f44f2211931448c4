package org.candour.web.cases.referral;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.pathway.ReviewType;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormStage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.Now;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/** Refers an existing case for another review. Facts that are already known are not asked again. */
@Path("p/{partnership}/cases/{reference}/reviews/open")
@Controller
@RequestScoped
public class AnotherReviewController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Now now;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response types(@Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    Caller caller = view.caller();
    TypesPage page =
        new TypesPage(
            CaseHead.name(view),
            CaseHead.address(caller, reference),
            TypeLine.of(
                caller,
                address(caller),
                view.assessment().reviews().stream()
                    .map(r -> r.type().id())
                    .collect(Collectors.toSet())));
    return pages.show("cases/referral/types.vm", CaseHead.below(view, "Open another review"), page);
  }

  @GET
  @Path("{type}")
  public Response form(@PathParam("type") String type, @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    return show(
        200, FormStage.FORM, view.caller(), form(view, type, Submitted.nothing()), List.of());
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  @Paced(Pace.REFERRAL)
  @Path("{type}")
  public Response send(
      @PathParam("type") String type,
      MultivaluedMap<String, String> sent,
      @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    Caller caller = view.caller();
    Submitted said = new Submitted(sent);
    ReferralForm form = form(view, type, said);
    List<FieldError> wrong = form.wrong();
    FormStage stage = FormStage.of(said, wrong);
    if (stage != FormStage.SEND) {
      int status = wrong.isEmpty() ? 200 : form.overtaken().isEmpty() ? 422 : 409;
      return show(status, stage, caller, form, wrong);
    }
    Instant sentAt = now.instant();
    return OutcomePage.of(
        casework
            .cases()
            .on(
                caller.who(),
                reference,
                form.opening(),
                SameReferral.terms(said, reference + " " + type, sentAt)),
        done ->
            Pages.goTo(
                CaseHead.address(caller, reference),
                SameReferral.done(done, type, sentAt, Done.OPENED)),
        (status, reasons) ->
            show(status, FormStage.FORM, caller, form, reasons.stream().map(form::wrong).toList()));
  }

  private Response show(
      int status, FormStage stage, Caller caller, ReferralForm form, List<FieldError> wrong) {
    return pages.show(
        status,
        "cases/referral/" + stage.template() + ".vm",
        CaseHead.below(form.into().orElseThrow(), "Open: " + form.type().name())
            .failing(!wrong.isEmpty()),
        form.page(address(caller), wrong));
  }

  private ReferralForm form(CaseView view, String type, Submitted said) {
    ReviewType wanted = view.caller().framework().reviews().get(type);
    if (wanted == null) {
      throw new NotFoundException();
    }
    return new ReferralForm(wanted, view.caller(), said, Optional.of(view));
  }

  private String address(Caller caller) {
    return CaseHead.address(caller, reference) + Addresses.of("reviews", "open");
  }
}
