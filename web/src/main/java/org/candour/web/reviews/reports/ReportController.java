package org.candour.web.reviews.reports;

import static org.candour.web.common.form.QuestionControls.numberOrZero;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportService;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Reason;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Shows a review's report, and handles editing it and signing it off. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/report")
@Controller
@RequestScoped
public class ReportController extends AbstractController {

  private static final Control<String> REASON = Control.text("reason");
  private static final Control<String> TEXT = Control.text("text");
  private static final String REVISION = "revision";

  @Inject ReportService reportService;

  @PathParam("review")
  String review = "";

  @GET
  public Response report(@QueryParam("done") @Nullable String done) {
    return find()
        .map(report -> FormFlow.of(form -> reportPage(report, done)).show())
        .orElseGet(this::declareFirst);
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
    if (view.toDeclare().isEmpty()) {
      throw new NotFoundException();
    }
    return PageResponses.redirectTo(
        DeclarationLinks.url(
            view.caller(),
            view.reference(),
            ReportSummary.url(CaseHeader.url(view.caller(), view.reference()), review)));
  }

  /** Submits, signs off or returns the report, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    long submission = numberOrZero(data.text("submission"));
    ReportCommand command =
        switch (data.text("do")) {
          case "submit" -> new ReportCommand.SubmitReport(review, data.person("chair"));
          case "sign-off" -> new ReportCommand.SignOffReport(review, submission);
          case "return" ->
              new ReportCommand.ReturnReport(review, submission, REASON.find(data).orElse(""));
          default -> throw new BadRequestException();
        };
    FormFlow flow = FormFlow.of(form -> reportPage(open(), null)).refusals(this::errors);
    return flow.submit(
        data,
        options -> reportService.execute(user(), reference, command, options),
        report -> PageResponses.redirectTo(url(report), confirmation(report)));
  }

  private List<FieldError> errors(List<Reason> reasons) {
    ReportView report = open();
    return reasons.stream().map(reason -> error(report, reason)).toList();
  }

  private static FlashMessage confirmation(ReportView report) {
    return switch (report.state()) {
      case SIGNED_OFF -> FlashMessage.REPORT_SIGNED_OFF;
      case CHANGES_REQUESTED -> FlashMessage.REPORT_RETURNED;
      case DRAFT, AWAITING_SIGN_OFF ->
          report.canSignOff() ? FlashMessage.REPORT_READY : FlashMessage.REPORT_SUBMITTED;
    };
  }

  private static FieldError error(ReportView report, Reason reason) {
    String field = reason.field().orElse("");
    if (field.equals(REASON.name()) || (field.equals("chair") && report.signers().size() > 1)) {
      return FieldError.of(reason, field);
    }
    return FieldError.of(
        reason, report.section(field).map(section -> "section-" + section.id()).orElse(""));
  }

  @GET
  @Path("sections/{section}")
  public Response edit(@PathParam("section") String id, @QueryParam("done") @Nullable String done) {
    Optional<ReportView> found = find();
    if (found.isEmpty()) {
      return declareFirst();
    }
    ReportView report = found.get();
    ReportSection section = section(report, id);
    if (!report.canEdit()) {
      return PageResponses.redirectTo(url(report));
    }
    FormData initial =
        FormData.empty()
            .with(TEXT.name(), section.text())
            .with(REVISION, Long.toString(section.revision()));
    return FormFlow.of(form -> sectionPage(report, id, false, done)).show(initial);
  }

  @POST
  @Path("sections/{section}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(@PathParam("section") String id, FormData data) {
    Optional<String> text =
        data.is("do", "redraft") ? Optional.empty() : Optional.of(TEXT.find(data).orElse(""));
    ReportCommand command =
        new ReportCommand.SaveReportSection(review, id, text, numberOrZero(data.text(REVISION)));
    return FormFlow.of(form -> sectionPage(open(), id, false, null))
        .refusals(
            reasons -> reasons.stream().map(reason -> FieldError.of(reason, TEXT.name())).toList())
        .submit(
            data,
            options -> reportService.execute(user(), reference, command, options),
            report -> afterSave(report, id, data.is("do", "next")),
            current -> conflict(current, id, data));
  }

  /** Shows both versions. The form takes the latest revision, so that saving again succeeds. */
  private static Response conflict(ReportView current, String id, FormData data) {
    ReportSection saved = section(current, id);
    String message =
        ReportSectionPage.editor(saved)
            + " saved this section while you were editing it. Add anything you want"
            + " to keep from their version to yours, then save again.";
    return FormFlow.of(form -> sectionPage(current, id, true, null))
        .conflict(
            data.with(REVISION, Long.toString(saved.revision())),
            List.of(FieldError.input(TEXT.name(), message)));
  }

  private Response afterSave(ReportView report, String id, boolean toNext) {
    int number = report.section(id).orElseThrow().number();
    String next =
        toNext && number < report.sections().size()
            ? Urls.of("sections", report.sections().get(number).id())
            : "";
    return PageResponses.redirectTo(url(report) + next, FlashMessage.REPORT_SAVED);
  }

  private String url(ReportView report) {
    return ReportSummary.url(
        CaseHeader.url(report.caseView().caller(), report.caseView().reference()), review);
  }

  private Optional<ReportView> find() {
    return reportService.view(user(), reference, review);
  }

  private ReportView open() {
    return find().orElseThrow(NotFoundException::new);
  }

  private static ReportSection section(ReportView report, String id) {
    return report.section(id).orElseThrow(NotFoundException::new);
  }

  private static FormPage reportPage(ReportView report, @Nullable String done) {
    return new FormPage(
        "reports/report.vm",
        CaseHeader.subpage(report.caseView(), report.template().name())
            .withBanner(FlashMessage.textFor(done)),
        ReportPage.of(report));
  }

  private static FormPage sectionPage(
      ReportView report, String id, boolean conflict, @Nullable String done) {
    ReportSection section = section(report, id);
    return new FormPage(
        "reports/section.vm",
        CaseHeader.subpage(report.caseView(), section.heading())
            .withBanner(FlashMessage.textFor(done)),
        ReportSectionPage.of(report, section, conflict));
  }
}
