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
import org.candour.casework.Casework;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.pathway.ReviewType;
import org.candour.time.Civil;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormStage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Now;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/**
 * Refers a new case: choose the review type, fill in the form that the framework defines, check it
 * and submit.
 */
@Path("p/{partnership}/refer")
@Controller
@RequestScoped
public class ReferralController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Now now;

  @GET
  public Response types(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return pages.show(
        "cases/referral/types.vm",
        Page.of(caller, MenuSection.REFER, "Refer a case"),
        new TypesPage("", "", TypeLine.of(caller, address(caller))));
  }

  @GET
  @Path("{type}")
  public Response form(
      @PathParam("partnership") String partnership,
      @PathParam("type") String type,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, FormStage.FORM, caller, form(caller, type, Submitted.nothing()), List.of());
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  @Paced(Pace.REFERRAL)
  @Path("{type}")
  public Response send(
      @PathParam("partnership") String partnership,
      @PathParam("type") String type,
      MultivaluedMap<String, String> sent,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    ReferralForm form = form(caller, type, said);
    List<FieldError> wrong = form.wrong();
    FormStage stage = FormStage.of(said, wrong);
    if (stage != FormStage.SEND) {
      return show(wrong.isEmpty() ? 200 : 422, stage, caller, form, wrong);
    }
    Instant sentAt = now.instant();
    return OutcomePage.of(
        casework
            .cases()
            .refer(caller.who(), form.command(), SameReferral.terms(said, type, sentAt)),
        made ->
            Pages.goTo(
                CaseHead.address(caller, made.reference()),
                SameReferral.done(made, type, sentAt, Done.REFERRED)),
        (status, reasons) ->
            show(status, FormStage.FORM, caller, form, reasons.stream().map(form::wrong).toList()));
  }

  private Response show(
      int status, FormStage stage, Caller caller, ReferralForm form, List<FieldError> wrong) {
    return pages.show(
        status,
        "cases/referral/" + stage.template() + ".vm",
        Page.of(caller, MenuSection.REFER, "Refer: " + form.type().name())
            .under(Link.to("Refer a case", address(caller)))
            .failing(!wrong.isEmpty()),
        form.page(address(caller), wrong)
            .after(stage == FormStage.CHECK ? before(caller, form) : List.of()));
  }

  /**
   * Finds earlier referrals that seem to concern the same person, among the cases that the caller
   * can access.
   */
  private List<ReferralPage.Before> before(Caller caller, ReferralForm form) {
    return casework.lists().referredBefore(caller.who(), form.allFacts()).stream()
        .map(
            row ->
                new ReferralPage.Before(
                    row.reference(),
                    CaseHead.address(caller, row.reference()),
                    Civil.words(row.received().day())))
        .toList();
  }

  private static ReferralForm form(Caller caller, String type, Submitted said) {
    ReviewType wanted = caller.framework().reviews().get(type);
    if (wanted == null) {
      throw new NotFoundException();
    }
    return ReferralForm.of(wanted, caller, said);
  }

  private static String address(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "refer");
  }
}
