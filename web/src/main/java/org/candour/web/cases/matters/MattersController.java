package org.candour.web.cases.matters;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterRegister;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.ReportPeriod;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Shows a register, and opens a matter in it. */
@Path("p/{partnership}/business/{register}")
public class MattersController extends AbstractPageController {
  @Inject MatterService matterService;
  @Inject PageClock clock;

  /**
   * View model of the form that opens a matter.
   *
   * @param startsClock whether a deadline is counted from its opening, so that the date matters
   */
  public record OpeningView(
      String type, String action, String back, List<Question> questions, boolean startsClock) {}

  @GET
  public Response register(
      @PathParam("register") String type,
      @QueryParam("which") @DefaultValue("open") String which,
      @QueryParam("page") @DefaultValue("1") String page) {
    MatterRegister register = found(matterService.register(user(), type));
    int number = page.matches("[1-9][0-9]{0,5}") ? Integer.parseInt(page) : 1;
    return PageResponses.show(
        "matters/register.vm",
        Page.of(register.caller(), MenuSection.BUSINESS, register.name())
            .withBreadcrumbs(business(register.caller())),
        RegisterPage.of(register, which.equals("all"), number, clock.instant()));
  }

  @GET
  @Path("open")
  public Response form(
      @PathParam("register") String id, @QueryParam("period") @DefaultValue("") String period) {
    Caller caller = caller();
    ReviewType type = type(caller, id);
    return flow(caller, type).show(prefilled(type, period));
  }

  @POST
  @Path("open")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @RateLimited(RateLimit.REFERRAL)
  public Response open(@PathParam("register") String id, FormData formData) {
    Caller caller = caller();
    ReviewType type = type(caller, id);
    Map<String, Value> answers =
        FormAnswers.of(type.referral().askedQuestions(), formData).values();
    return flow(caller, type)
        .submit(
            formData,
            options -> matterService.open(user(), id, answers, options),
            opened -> redirectTo(opened, type));
  }

  private Response redirectTo(CaseView opened, ReviewType type) {
    if (PeriodReportTemplate.of(type).isPresent()) {
      return PageResponses.redirectTo(
          Urls.of("p", partnership, "reports") + "?reference=" + Urls.encode(opened.reference()));
    }
    return PageResponses.redirectTo(CaseHeader.url(opened), FlashMessage.MATTER_OPENED);
  }

  static FormFlow flow(Caller caller, ReviewType type) {
    return FormFlow.of(form -> page(caller, type, form))
        .check(data -> FormAnswers.of(type.referral().askedQuestions(), data).errors())
        .acceptingPastEvent()
        .eachRefusal(reason -> FieldError.atAnswer(reason, type.referral().askedQuestions(), ""));
  }

  private static FormPage page(Caller caller, ReviewType type, FormView form) {
    String back = RegisterPage.url(caller, type.id());
    Page layout =
        Page.of(caller, MenuSection.BUSINESS, "Add: " + type.name())
            .withBreadcrumbs(
                business(caller), Link.to(type.matter().orElseThrow().register(), back));
    List<Question> questions = Question.all(type.referral().askedQuestions(), form);
    return new FormPage(
        "matters/open.vm",
        layout,
        new OpeningView(type.name(), back + "/open", back, questions, startsClock(type)));
  }

  private static boolean startsClock(ReviewType type) {
    return type.steps().stream()
        .flatMap(step -> step.limits().stream())
        .map(TimeLimit::shape)
        .filter(shape -> !(shape instanceof TimeLimitShape.Again))
        .flatMap(shape -> shape.anchors().stream())
        .flatMap(DeadlineAnchor::parts)
        .anyMatch(DeadlineAnchor.Referral.class::isInstance);
  }

  /** Fills in the title and period of a report on a period. Any other form starts empty. */
  private static FormData prefilled(ReviewType type, String periodId) {
    Optional<ReportPeriod> period =
        PeriodReportTemplate.of(type)
            .flatMap(report -> ReportPeriod.parse(periodId, report.yearBegins(), report.months()));
    if (period.isEmpty()) {
      return FormData.empty();
    }
    return FormData.empty()
        .with(FormAnswers.ANSWER + MatterType.TITLE, type.name() + ", " + period.get().label())
        .with(FormAnswers.ANSWER + PeriodReportTemplate.PERIOD_DATE, period.get().first());
  }

  private static ReviewType type(Caller caller, String id) {
    return found(caller.framework().pathway(id).filter(ReviewType::isMatter));
  }

  private static Link business(Caller caller) {
    return Link.to("Business", Urls.inPartnership(caller, "business"));
  }
}
