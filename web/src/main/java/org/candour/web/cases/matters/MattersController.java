package org.candour.web.cases.matters;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import org.candour.application.cases.matters.MatterRegister;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Lists the registers, shows one, and opens a matter in it. */
@Path("p/{partnership}/business")
@Controller
@RequestScoped
public class MattersController extends AbstractController {
  @Inject MatterService matterService;
  @Inject PageClock clock;

  @GET
  public Response registers() {
    Caller caller = caller();
    return PageResponses.show(
        "matters/business.vm",
        Page.of(caller, MenuSection.BUSINESS, "Business"),
        MattersPage.of(caller, matterService.registers(caller.user())));
  }

  @GET
  @Path("{register}")
  public Response register(
      @PathParam("register") String type,
      @QueryParam("which") @DefaultValue("open") String which,
      @QueryParam("page") @DefaultValue("1") String page) {
    MatterRegister register =
        matterService.register(user(), type).orElseThrow(NotFoundException::new);
    int number = page.matches("[1-9][0-9]{0,5}") ? Integer.parseInt(page) : 1;
    return PageResponses.show(
        "matters/register.vm",
        Page.of(register.caller(), MenuSection.BUSINESS, register.name())
            .withBreadcrumbs(business()),
        RegisterPage.of(register, which.equals("all"), number, clock.instant()));
  }

  @GET
  @Path("{register}/open")
  public Response form(
      @PathParam("register") String id, @QueryParam("period") @DefaultValue("") String period) {
    Caller caller = caller();
    ReviewType type = type(caller, id);
    return show(200, caller, type, OpenMatterPage.prefilled(type, period), List.of());
  }

  @POST
  @Path("{register}/open")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @RateLimited(RateLimit.REFERRAL)
  public Response open(@PathParam("register") String id, FormData formData) {
    Caller caller = caller();
    ReviewType type = type(caller, id);
    FormAnswers answers = FormAnswers.of(type.referral().questions(), formData);
    List<FieldError> errors = new ArrayList<>(answers.errors());
    errors.addAll(CommandOptionFields.validate(formData));
    if (!errors.isEmpty()) {
      return show(422, caller, type, formData, errors);
    }
    return OutcomePage.of(
        matterService.open(
            caller.user(), id, answers.values(), CommandOptionFields.options(formData)),
        view ->
            PeriodReportTemplate.of(type).isPresent()
                ? PageResponses.redirectTo(
                    Urls.of("p", partnership, "reports")
                        + "?reference="
                        + Urls.encode(view.reference()))
                : PageResponses.redirectTo(
                    CaseHeader.url(caller, view.reference()), FlashMessage.MATTER_OPENED),
        (status, reasons) ->
            show(
                status,
                caller,
                type,
                formData,
                reasons.stream().map(reason -> error(type, reason)).toList()));
  }

  private static FieldError error(ReviewType type, Reason reason) {
    return FieldError.of(
        reason,
        reason
            .field()
            .filter(
                id ->
                    type.referral().questions().stream()
                        .anyMatch(ask -> ask.field().id().equals(id)))
            .map(FormAnswers.ANSWER::concat)
            .orElse(""));
  }

  private static ReviewType type(Caller caller, String id) {
    return caller
        .framework()
        .pathway(id)
        .filter(ReviewType::isMatter)
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status, Caller caller, ReviewType type, FormData formData, List<FieldError> errors) {
    OpenMatterPage page = OpenMatterPage.of(caller, type, formData, errors);
    return PageResponses.show(
        status,
        "matters/open.vm",
        Page.of(caller, MenuSection.BUSINESS, "Add: " + type.name())
            .withBreadcrumbs(business(), Link.to(page.register(), page.back()))
            .failing(!errors.isEmpty()),
        page);
  }

  private Link business() {
    return Link.to("Business", Urls.of("p", partnership, "business"));
  }
}
