package org.candour.web.cases.steps;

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
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.reports.ReportService;
import org.candour.application.work.reminders.NoticeService;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.commission.Commission;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ConcurrentEditNotice;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.meetings.MeetingTaskLinks;
import org.candour.web.reviews.reports.ReportSummary;

/** Serves the form for each action on a step of a review. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/{act}")
@Controller
@RequestScoped
public class StepController extends AbstractController {
  private static final String TEMPLATE = "cases/steps/step.vm";

  /** The action that completes a duty. */
  private static final String DO = "do";

  /** The action that emails a notice, from the page on which the duty is otherwise recorded. */
  private static final String NOTICE = "notice";

  @Inject ReportService reportService;
  @Inject CaseService caseService;
  @Inject NoticeService noticeService;
  @Inject EmailAvailability email;

  /** The review id; empty for a duty of the case itself. */
  @PathParam("review")
  @DefaultValue(ReviewType.OF_CASE)
  String review = ReviewType.OF_CASE;

  @PathParam("step")
  String step = "";

  @PathParam("act")
  String act = "";

  @GET
  public Response form(
      @QueryParam("option") @DefaultValue("") String option,
      @QueryParam("asked") @DefaultValue("") String asked,
      @QueryParam("manual") boolean manual) {
    CaseView view = openCase();
    if (view.assessment()
        .matter()
        .flatMap(matter -> ScrutinyRules.of(matter.type()).report())
        .equals(Optional.of(step))) {
      return PageResponses.redirectTo(Urls.of("p", partnership, "scrutiny", "audits", reference));
    }
    if (act.equals(DO) && !manual && isPublishedByRelease(view)) {
      return PageResponses.redirectTo(CaseHeader.url(view.caller(), reference) + "/publication");
    }
    Optional<String> elsewhere =
        act.equals(DO) && !manual
            ? MeetingTaskLinks.url(view, review, step).or(() -> listUrl(view))
            : Optional.empty();
    if (elsewhere.isPresent()) {
      return PageResponses.redirectTo(elsewhere.get());
    }
    if (act.equals(DO) && appointsReviewer(view)) {
      return PageResponses.redirectTo(CaseHeader.url(view.caller(), reference) + "/reviewer");
    }
    MultivaluedMap<String, String> chosen = new MultivaluedHashMap<>();
    chosen.putSingle("option", option);
    answeredByReport(view).forEach(id -> chosen.putSingle(FormAnswers.ANSWER + id, "yes"));
    return option.isEmpty() && !asked.isEmpty()
        ? show(
            422,
            view,
            new FormData(chosen),
            List.of(FieldError.input("option", "Choose one of the answers")))
        : show(200, view, new FormData(chosen), List.of());
  }

  /** Whether the step is done by appointing a candidate, which has its own tab. */
  private boolean appointsReviewer(CaseView view) {
    return CommissionView.appliesTo(view)
        && Commission.in(view.history(), review).current().isEmpty()
        && view.assessment()
            .review(review)
            .flatMap(found -> found.type().appointingStep())
            .filter(duty -> duty.id().equals(step))
            .isPresent();
  }

  /** Returns the page of the list that completes this step, if one does. */
  private Optional<String> listUrl(CaseView view) {
    if (view.assessment()
        .review(review)
        .map(ReviewStatus::type)
        .filter(type -> type.audit().filter(audit -> audit.returns().equals(step)).isPresent())
        .isPresent()) {
      return Optional.of(CaseHeader.url(view.caller(), reference) + "/audit");
    }
    if (view.assessment()
        .review(review)
        .flatMap(found -> found.type().step(step))
        .filter(found -> found.items().isFor(StepItems.ForEach.URGENT_CONCERN))
        .isPresent()) {
      return Optional.of(CaseHeader.url(view.caller(), reference) + "/audit/concerns");
    }
    return view.assessment()
        .review(review)
        .flatMap(status -> status.step(step))
        .map(status -> status.step().items())
        .filter(
            items ->
                items.concernsContacts()
                    || items.concernsEachAction()
                    || (items.concernsLearning() && CaseLearning.isAvailable(view)))
        .map(
            items ->
                CaseHeader.url(view.caller(), reference)
                    + (items.concernsContacts()
                        ? "/contacts"
                        : items.concernsLearning() ? "/learning" : "/actions"));
  }

  private boolean isPublishedByRelease(CaseView view) {
    return PublicationView.isAvailable(view)
        && ReleaseStatus.of(review, step, view.history()).editions().isEmpty()
        && view.assessment()
            .review(review)
            .flatMap(found -> found.type().step(step))
            .flatMap(PublicationRules::of)
            .isPresent();
  }

  /** Returns the questions that the signed-off report answers, if this step sends one. */
  private List<String> answeredByReport(CaseView view) {
    return ReportSummary.sentAt(view, review, step).filter(ReportSummary::signedOff).isPresent()
        ? reportService.coveredQuestions(view.caller().user(), reference, review)
        : List.of();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    CaseView view = openCase();
    if (act.equals(NOTICE)) {
      act = DO;
      return notice(view, formData);
    }
    Optional<StepForm> open = StepForm.of(view, view.caller(), target(), formData);
    if (open.isEmpty()) {
      return alreadyDone(view, formData);
    }
    StepForm stepForm = open.get();
    List<FieldError> errors = stepForm.errors();
    if (!errors.isEmpty()) {
      return show(422, view, formData, errors);
    }
    CaseCommand command = stepForm.command();
    if (command.requiresVersionCheck() && !CommandOptionFields.hasVersionTag(formData)) {
      return show(428, view, formData, List.of(CommandOptionFields.missingVersionError()));
    }
    return OutcomePage.of(
        caseService.execute(
            view.caller().user(), reference, command, CommandOptionFields.options(formData)),
        caseView ->
            PageResponses.redirectTo(
                CaseHeader.url(view.caller(), reference), RecordedMessage.after(view, caseView)),
        (status, reasons) -> {
          CaseView now = openCase();
          return StepForm.of(now, now.caller(), target(), formData).isEmpty()
              ? alreadyDone(now, formData)
              : show(status, now, formData, reasons.stream().map(stepForm::errors).toList());
        });
  }

  private Response notice(CaseView view, FormData formData) {
    return OutcomePage.of(
        caseService.execute(
            view.caller().user(),
            reference,
            new ProgressCommand.SendNotice(review, step),
            CommandOptionFields.options(formData)),
        caseView ->
            PageResponses.redirectTo(CaseHeader.url(view.caller(), reference), FlashMessage.NOTICE),
        (status, reasons) -> {
          CaseView now = openCase();
          FormData nothing = FormData.empty();
          return StepForm.of(now, now.caller(), target(), nothing).isEmpty()
              ? alreadyDone(now, formData)
              : show(
                  status,
                  now,
                  nothing,
                  reasons.stream().map(reason -> FieldError.of(reason, "")).toList());
        });
  }

  /**
   * Responds when the action is no longer available, after a double submission or because another
   * user did it first.
   */
  private Response alreadyDone(CaseView view, FormData formData) {
    ReviewStepKey reviewStepKey = new ReviewStepKey(review, step);
    String address = CaseHeader.url(view.caller(), reference);
    return ConcurrentEditNotice.isDoubleSubmit(view, reviewStepKey, formData)
        ? PageResponses.redirectTo(address, FlashMessage.RECORDED)
        : ConcurrentEditNotice.page(
                CaseHeader.subpage(view, "Done already"), view, reviewStepKey, address, formData)
            .orElseThrow(NotFoundException::new);
  }

  private StepForm.Target target() {
    return new StepForm.Target(review, step, act);
  }

  private Response show(int status, CaseView view, FormData formData, List<FieldError> errors) {
    StepPage page = requireForm(view, formData).page(errors, notice(view));
    return PageResponses.show(
        status,
        TEMPLATE,
        CaseHeader.subpage(view, page.heading()).failing(!errors.isEmpty()),
        page);
  }

  /** Returns the notice panel, which is empty if this installation sends no email. */
  private NoticePanel notice(CaseView view) {
    boolean sends = email.hasServer();
    return sends && act.equals(DO)
        ? noticeService.of(view.caller().user(), reference).stream()
            .flatMap(List::stream)
            .filter(
                noticeView -> noticeView.review().equals(review) && noticeView.step().equals(step))
            .findFirst()
            .map(
                noticeView ->
                    NoticePanel.of(
                        noticeView,
                        CaseHeader.stepsUrl(CaseHeader.url(view.caller(), reference), review)
                            + Urls.of(step, NOTICE),
                        Urls.of("p", partnership, "mail") + "#not-sent"))
            .orElseGet(NoticePanel::none)
        : NoticePanel.none();
  }

  private StepForm requireForm(CaseView view, FormData formData) {
    return StepForm.of(view, view.caller(), target(), formData).orElseThrow(NotFoundException::new);
  }
}
