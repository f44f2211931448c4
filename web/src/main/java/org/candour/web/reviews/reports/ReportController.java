package org.candour.web.reviews.reports;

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
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportService;
import org.candour.application.reviews.reports.ReportView;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Reason;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Shows a review's report, and handles editing it and signing it off. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/report")
@Controller
@RequestScoped
public class ReportController extends AbstractController {

  private static final String REASON = "reason";

  @Inject ReportService reportService;

  @PathParam("review")
  String review = "";

  @GET
  public Response report(@QueryParam("done") @Nullable String done) {
    return find()
        .map(report -> show(200, report, "", List.of(), FlashMessage.textFor(done)))
        .orElseGet(() -> declareFirst());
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
  public Response send(FormData form) {
    long submission = number(form, "submission");
    ReportCommand command =
        switch (form.text("do")) {
          case "submit" -> new ReportCommand.SubmitReport(review, form.person("chair"));
          case "sign-off" -> new ReportCommand.SignOffReport(review, submission);
          case "return" -> new ReportCommand.ReturnReport(review, submission, form.text(REASON));
          default -> throw new BadRequestException();
        };
    CommandOptions options =
        new CommandOptions(
            EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), form.key());
    return OutcomePage.of(
        reportService.execute(user(), reference, command, options),
        report -> PageResponses.redirectTo(url(report), confirmation(report)),
        (status, reasons) -> {
          ReportView report = require();
          return show(
              status,
              report,
              form.text(REASON),
              reasons.stream().map(reason -> error(report, reason)).toList(),
              "");
        });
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
    if (field.equals(REASON) || (field.equals("chair") && report.signers().size() > 1)) {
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
    ReportSection section = report.section(id).orElseThrow(NotFoundException::new);
    return report.canEdit()
        ? showForm(
            200,
            report,
            ReportSectionPage.of(
                report, section, section.text(), section.revision(), false, List.of()),
            done)
        : PageResponses.redirectTo(url(report));
  }

  @POST
  @Path("sections/{section}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(@PathParam("section") String id, FormData form) {
    String text = form.text(ReportSectionPage.TEXT);
    long revision = number(form, "revision");
    ReportCommand command =
        new ReportCommand.SaveReportSection(
            review, id, form.is("do", "redraft") ? Optional.empty() : Optional.of(text), revision);
    Outcome<ReportView> outcome =
        reportService.execute(user(), reference, command, CommandOptions.now());
    if (outcome instanceof Outcome.Changed<ReportView> changed) {
      ReportSection theirs = changed.current().section(id).orElseThrow(NotFoundException::new);
      FieldError conflict =
          FieldError.input(
              ReportSectionPage.TEXT,
              ReportSectionPage.editor(theirs)
                  + " saved this section while you were editing it. Add anything you want"
                  + " to keep from their version to yours, then save again.");
      return showForm(
          409,
          changed.current(),
          ReportSectionPage.of(
              changed.current(), theirs, text, theirs.revision(), true, List.of(conflict)),
          null);
    }
    return OutcomePage.of(
        outcome,
        report -> afterSave(report, id, form.is("do", "next")),
        (status, reasons) -> {
          ReportView report = require();
          ReportSection section = report.section(id).orElseThrow(NotFoundException::new);
          List<FieldError> errors =
              reasons.stream()
                  .map(reason -> FieldError.of(reason, ReportSectionPage.TEXT))
                  .toList();
          return showForm(
              status,
              report,
              ReportSectionPage.of(report, section, text, revision, false, errors),
              null);
        });
  }

  private Response afterSave(ReportView report, String id, boolean toNext) {
    int number = report.section(id).orElseThrow().number();
    String next =
        toNext && number < report.sections().size()
            ? Urls.of("sections", report.sections().get(number).id())
            : "";
    return PageResponses.redirectTo(url(report) + next, FlashMessage.REPORT_SAVED);
  }

  private static long number(FormData form, String field) {
    return form.text(field).matches("[0-9]{1,9}") ? Long.parseLong(form.text(field)) : 0;
  }

  private String url(ReportView report) {
    return ReportSummary.url(
        CaseHeader.url(report.caseView().caller(), report.caseView().reference()), review);
  }

  private Optional<ReportView> find() {
    return reportService.view(user(), reference, review);
  }

  private ReportView require() {
    return find().orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status, ReportView report, String reason, List<FieldError> errors, String banner) {
    return PageResponses.show(
        status,
        "reports/report.vm",
        CaseHeader.subpage(report.caseView(), report.template().name())
            .failing(!errors.isEmpty())
            .withBanner(banner),
        ReportPage.of(report, reason, errors));
  }

  private Response showForm(
      int status, ReportView report, ReportSectionPage form, @Nullable String done) {
    return PageResponses.show(
        status,
        "reports/section.vm",
        CaseHeader.subpage(report.caseView(), form.heading())
            .failing(!form.errors().isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        form);
  }
}
