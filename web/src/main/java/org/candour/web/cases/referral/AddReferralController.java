package org.candour.web.cases.referral;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.ReferralInboxService;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Adds a waiting referral to a case. */
@Path("p/{partnership}/referrals/{referral}/add")
public class AddReferralController extends AbstractPageController {
  @Inject ReferralInboxService inbox;

  @PathParam("referral")
  String referral = "";

  @GET
  public Response show(@QueryParam("case") @DefaultValue("") String target) {
    return withForm(target, FormData.empty(), form -> form.flow().show(form.suggestions()));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(FormData data) {
    return withForm(
        data.text("case"),
        data,
        form ->
            form.flow()
                .submit(
                    data,
                    options -> inbox.execute(user(), form.command(data), options),
                    form.next(data),
                    form.message(data)));
  }

  private Response withForm(
      String target, FormData data, Function<AddReferralForm, Response> action) {
    PublicReferralView view = found(inbox.view(user(), referral));
    if (!view.canDecide()) {
      List<String> typed = AddReferralForm.typedWarnings(data);
      return PageResponses.show(
          data.carried().isEmpty() ? 200 : 409,
          "cases/referral/add-decided.vm",
          CaseHeader.page(view.caller(), "This referral is not waiting for your decision"),
          new Decided(ReferralUrls.referral(view.caller(), referral), typed));
    }
    CaseView opened = found(caseService.view(user(), target));
    return opened.toDeclare().isEmpty()
        ? action.apply(new AddReferralForm(referral, view.sent().orElseThrow(), opened))
        : CaseHeader.redirectToDeclarations(opened);
  }

  /** A referral that was decided while the form was open, and the warnings typed in that form. */
  public record Decided(String href, List<String> warnings) {}

  /** Leads from the referral's page to this one, or shows there why the case cannot take it. */
  static Response start(
      FormFlow from, FormData data, String referral, Supplier<Optional<CaseView>> target) {
    return from.ifValid(
        data,
        () ->
            target
                .get()
                .filter(view -> view.assessment().matter().isEmpty())
                .map(
                    view ->
                        PageResponses.redirectTo(
                            ReferralUrls.referral(view.caller(), referral)
                                + "/add?case="
                                + Urls.encode(view.reference())))
                .orElseGet(
                    () ->
                        from.reject(
                            data,
                            List.of(
                                FieldError.input(
                                    "case", "Enter the reference of a case that you can open")))));
  }
}
