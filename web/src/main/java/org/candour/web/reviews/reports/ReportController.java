package org.candour.web.reviews.reports;

import static org.candour.web.common.form.QuestionControls.numberOrZero;

import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.sections.ReportText;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportSending;
import org.candour.application.reviews.reports.ReportService;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReviewUrls;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeAnswerForm;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.common.sections.SectionEditor;
import org.candour.web.common.sections.SectionFlow;
import org.candour.web.common.sections.SectionInput;
import org.jspecify.annotations.Nullable;

/** Shows a review's report, and handles editing it and signing it off. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/report")
public class ReportController extends AbstractTaskController {

  private static final String REASON = "reason";
  private static final String CHAIR = "chair";

  @Inject EmailAvailability email;
  @Inject ReportService reportService;

  /** Opens the editor for those who are writing the report, and otherwise shows all of it. */
  @GET
  public Response report(@QueryParam("preview") @Nullable String preview) {
    Predicate<ReportView> opensEditor =
        report -> preview == null && ReportPage.stage(report) == ReportPage.Stage.EDIT;
    Optional<ReportView> found = reportService.viewToEdit(user(), reference, review, opensEditor);
    if (found.isEmpty()) {
      return declareFirst();
    }
    ReportView report = found.get();
    if (opensEditor.test(report)) {
      return editor(
              SectionEditor.firstLeft(
                  SectionEditor.marked(
                      ReportEditorPage.outline(report), ReportPage.challenges(report))))
          .show(report, FormData.empty());
    }
    return whole(report)
        .show(FormData.empty().with(SendingForm.SENT.name(), LondonTime.dayOf(now())));
  }

  private Response declareFirst() {
    CaseView view = openCase();
    if (view.assessment()
        .matter()
        .flatMap(matter -> PeriodReportTemplate.of(matter.type()))
        .isPresent()) {
      return PageResponses.redirectTo(
          Urls.of("p", partnership, "reports") + "?reference=" + Urls.encode(view.reference()));
    }
    require(!view.toDeclare().isEmpty());
    return DeclarationLinks.redirect(view, ReviewUrls.report(CaseHeader.url(view), review));
  }

  /**
   * Checks, submits, signs off, returns or records sending the report, according to the {@code do}
   * field.
   */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    return thenNextTask(() -> handle(data));
  }

  private Response handle(FormData data) {
    ReportView report = open();
    long submission = numberOrZero(data.text("submission"));
    FormFlow flow = whole(report);
    return switch (data.text("do")) {
      case "submit" -> submit(flow, report, data);
      case "check" ->
          check(
              flow,
              data,
              data.all("checked"),
              after ->
                  PageResponses.redirectTo(
                      url(after) + "?preview=true", FlashMessage.REPORT_CHECKED));
      case "sign-off" ->
          execute(flow, report, data, new ReportCommand.SignOffReport(review, submission));
      case "return" ->
          execute(
              flow,
              report,
              data,
              new ReportCommand.ReturnReport(review, submission, data.text(REASON)));
      case "sent" -> recordSending(flow, report, data);
      default -> throw new BadRequestException();
    };
  }

  private Response submit(FormFlow flow, ReportView report, FormData data) {
    Optional<PersonId> chair = data.person(CHAIR);
    String reason = data.text(REASON);
    if (chair.isEmpty() && (!reason.isEmpty() || SignOffPanel.of(report).asksWho())) {
      return flow.reject(
          data, List.of(FieldError.input(CHAIR, "Select who will sign off the report")));
    }
    ReportCommand command =
        chair.isPresent() && (!reason.isEmpty() || !report.signers().contains(chair.get()))
            ? new ReportCommand.RedirectReport(review, chair.get(), reason)
            : new ReportCommand.SubmitReport(review, chair);
    return execute(flow, report, data, command);
  }

  private Response execute(FormFlow flow, ReportView report, FormData data, ReportCommand command) {
    List<SectionEditor.Entry> outline = ReportEditorPage.outline(report);
    return flow.eachRefusal(
            reason -> SectionEditor.errorAt(reason, outline, List.of(REASON, CHAIR, "challenge")))
        .submit(
            data,
            options -> reportService.execute(user(), reference, command, options),
            after -> PageResponses.redirectTo(url(after), confirmation(after)));
  }

  private Response check(
      FormFlow flow, FormData data, List<String> sections, Function<ReportView, Response> next) {
    ReportCommand command =
        new ReportCommand.CheckReportText(
            review, sections, numberOrZero(data.text("record-version")));
    return flow.refusalsAt("")
        .submit(data, options -> reportService.execute(user(), reference, command, options), next);
  }

  private static FlashMessage confirmation(ReportView report) {
    return switch (report.state()) {
      case SIGNED_OFF -> FlashMessage.REPORT_SIGNED_OFF;
      case CHANGES_REQUESTED -> FlashMessage.REPORT_RETURNED;
      case DRAFT, AWAITING_SIGN_OFF ->
          report.canSignOff() ? FlashMessage.REPORT_READY : FlashMessage.REPORT_SUBMITTED;
    };
  }

  private Response recordSending(FormFlow flow, ReportView report, FormData data) {
    Optional<ReportSending> sending = ReportSending.of(report);
    if (sending.isEmpty()) {
      String message = "This report has already been recorded as sent, or is no longer signed off";
      return flow.conflict(data, List.of(FieldError.input("", message)));
    }
    SendingForm form = new SendingForm(sending.get());
    return form.checking(flow)
        .submit(
            data,
            options ->
                caseService.execute(
                    user(),
                    reference,
                    form.command(data),
                    sending.get().options(options, SendingForm.SENT.get(data), now())),
            after ->
                PageResponses.redirectTo(
                    url(report),
                    sending.get().isDoneIn(after)
                        ? FlashMessage.REPORT_SENT
                        : FlashMessage.NOT_COUNTED));
  }

  @GET
  @Path("sections/{section}")
  public Response edit(@PathParam("section") String id) {
    Optional<ReportView> found =
        reportService.viewToEdit(user(), reference, review, report -> true);
    if (found.isEmpty()) {
      return declareFirst();
    }
    ReportView report = found.get();
    require(report.section(id).isPresent());
    return report.canEdit()
        ? editor(id).show(report, FormData.empty())
        : PageResponses.redirectTo(url(report));
  }

  /** Saves a section, and then does what the button says. */
  @POST
  @Path("sections/{section}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(@PathParam("section") String id, FormData data) {
    ReportView report = open();
    ReportSection section = found(report.section(id));
    SectionFlow<ReportView> editor = editor(id);
    SectionFlow.Saver<ReportView> saver =
        (input, options) ->
            reportService.execute(
                user(), reference, saving(section, input, data.is("do", "redraft")), options);
    if (SectionFlow.hasAnswer(data)) {
      return editor.answer(
          report,
          data,
          saver,
          new ChallengeAnswerForm(caseService, user(), reference, email.hasServer()),
          this::open);
    }
    if (SectionFlow.continues(data)) {
      return editor.submit(
          report,
          data,
          saver,
          (saved, form) ->
              saved.canCheck() && saved.unchecked().sections().contains(id)
                  ? check(
                      editor.form(saved), form, List.of(id), after -> editor.redirect(after, data))
                  : editor.redirect(saved, data));
    }
    if (data.is("do", "submit")) {
      return thenNextTask(
          () ->
              editor.submit(
                  report, data, saver, (saved, form) -> submit(editor.form(saved), saved, form)));
    }
    return editor.submit(report, data, saver);
  }

  private ReportCommand saving(ReportSection section, SectionInput input, boolean redraft) {
    Map<String, String> answers = new HashMap<>(input.answers());
    Optional<String> text = input.text();
    if (redraft) {
      section.questions().stream()
          .filter(question -> !question.draft().isEmpty())
          .forEach(question -> answers.put(question.id(), question.draft()));
      section.boxes().others().stream()
          .filter(box -> !box.recorded().isEmpty())
          .forEach(box -> answers.put(box.id(), box.recorded()));
    } else if (text.isEmpty()) {
      text = section.edit().map(edit -> section.boxes().text().asMarkdown());
    } else if (section.edit().isEmpty() && isUnchanged(section.boxes().recorded(), text.get())) {
      text = Optional.empty(); // so that it still follows the record
    }
    return new ReportCommand.SaveReportSection(
        review,
        section.id(),
        text,
        input.revision(),
        answers,
        true,
        input.recommendations(),
        input.earlierBoxes(section.recommendations()));
  }

  private static boolean isUnchanged(ReportText shown, String typed) {
    return shown.revised(typed, true).equals(shown);
  }

  private String url(ReportView report) {
    return ReviewUrls.report(CaseHeader.url(report.caseView()), review);
  }

  private ReportView open() {
    return found(reportService.view(user(), reference, review));
  }

  private static FormFlow whole(ReportView report) {
    return FormFlow.of("reports/report.vm", layout(report), form -> ReportPage.of(report, form));
  }

  private static SectionFlow<ReportView> editor(String id) {
    return new SectionFlow<>(
        report -> ReportEditorPage.editor(report, id),
        report ->
            new FormPage("reports/editor.vm", layout(report), ReportEditorPage.of(report, id)));
  }

  private static Page layout(ReportView report) {
    return CaseHeader.subpage(report.caseView(), report.template().name());
  }
}
