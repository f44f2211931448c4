package org.candour.web.reporting.periodreports;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.application.reporting.periodreports.ReportTable;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Lists the annual and highlight reports, shows one, and handles writing and sending it. */
@Path("p/{partnership}/reports")
@Controller
@RequestScoped
public class PeriodReportController extends AbstractController {

  private static final String REPORT = "{register}/{period}";

  @Inject PeriodReportService periodReportService;
  @Inject AttachmentService attachments;

  /** Lists the reports, or redirects to the one that a matter produces. */
  @GET
  public Response list(@QueryParam("reference") @Nullable String reference) {
    Caller caller = caller();
    if (reference != null) {
      return PageResponses.redirectTo(
          url(
              periodReportService
                  .keyOf(caller.user(), reference)
                  .orElseThrow(NotFoundException::new)));
    }
    return PageResponses.show(
        "periodreports/list.vm",
        Page.of(caller, MenuSection.BUSINESS, "Reports")
            .withBreadcrumbs(Link.to("Business", Urls.of("p", partnership, "business"))),
        ReportListPage.of(caller, periodReportService.list(caller.user())));
  }

  @GET
  @Path(REPORT)
  public Response report(
      @PathParam("register") String type,
      @PathParam("period") String period,
      @QueryParam("done") @Nullable String done) {
    return show(200, require(new ReportKey(type, period)), List.of(), done);
  }

  /** Sends the report for approval. */
  @POST
  @Path(REPORT)
  @Heavy
  public Response send(
      @PathParam("register") String type, @PathParam("period") String period, FormData fields) {
    ReportKey key = new ReportKey(type, period);
    return OutcomePage.of(
        periodReportService.send(
            user(), key, attachments, CommandOptions.now().confirmingMatches(fields.matchReason())),
        report -> PageResponses.redirectTo(url(key), FlashMessage.PERIOD_REPORT_SENT),
        (status, reasons) -> {
          PeriodReportView report = require(key);
          return show(
              status,
              report,
              reasons.stream()
                  .map(
                      reason ->
                          FieldError.of(
                              reason,
                              reason
                                  .field()
                                  .flatMap(report::section)
                                  .map(section -> "section-" + section.id())
                                  .orElse("")))
                  .toList(),
              null);
        });
  }

  @GET
  @Path(REPORT + "/tables/{table}")
  public Response sources(
      @PathParam("register") String type,
      @PathParam("period") String period,
      @PathParam("table") String id) {
    PeriodReportView report =
        periodReportService
            .withSources(user(), new ReportKey(type, period))
            .orElseThrow(NotFoundException::new);
    ReportTable table = report.table(id).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "periodreports/sources.vm",
        subpage(report, table.title()),
        TableSourcesPage.of(report, table));
  }

  @GET
  @Path(REPORT + "/sections/{section}")
  public Response section(
      @PathParam("register") String type,
      @PathParam("period") String period,
      @PathParam("section") String id) {
    ReportKey key = new ReportKey(type, period);
    PeriodReportView report = require(key);
    return report.section(id).orElseThrow(NotFoundException::new).canWrite() || report.canRequest()
        ? showSection(200, report, id, FormData.empty(), false, List.of())
        : PageResponses.redirectTo(url(key));
  }

  /** Saves a section or requests it, according to the {@code do} field. */
  @POST
  @Path(REPORT + "/sections/{section}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(
      @PathParam("register") String type,
      @PathParam("period") String period,
      @PathParam("section") String id,
      FormData form) {
    ReportKey key = new ReportKey(type, period);
    SectionForm section = new SectionForm(id, form);
    if (!section.errors().isEmpty()) {
      return showSection(422, require(key), id, form, false, section.errors());
    }
    Outcome<PeriodReportView> outcome =
        periodReportService.execute(
            user(),
            key,
            section.command(),
            CommandOptions.now().confirmingMatches(form.matchReason()));
    if (outcome instanceof Outcome.Changed<PeriodReportView> changed) {
      return showSection(
          409,
          changed.current(),
          id,
          form,
          true,
          List.of(
              FieldError.input(
                  SectionForm.TEXT,
                  "A colleague saved this section while you were editing it. Add anything you want to keep from their version to yours, then save again.")));
    }
    return OutcomePage.of(
        outcome,
        report ->
            PageResponses.redirectTo(
                url(key),
                section.isRequest()
                    ? FlashMessage.REPORT_SECTION_REQUESTED
                    : FlashMessage.REPORT_SAVED),
        (status, reasons) ->
            showSection(
                status,
                require(key),
                id,
                form,
                false,
                reasons.stream().map(section::error).toList()));
  }

  private Response show(
      int status, PeriodReportView report, List<FieldError> errors, @Nullable String done) {
    return PageResponses.show(
        status,
        "periodreports/report.vm",
        Page.of(report.caller(), MenuSection.BUSINESS, report.title())
            .withBreadcrumbs(reports())
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        PeriodReportPage.of(report, errors));
  }

  private Response showSection(
      int status,
      PeriodReportView report,
      String id,
      FormData form,
      boolean conflict,
      List<FieldError> errors) {
    PeriodReportView.Section section = report.section(id).orElseThrow(NotFoundException::new);
    List<PeriodReportService.Author> authors =
        periodReportService.authors(
            report.caller().user(), new ReportKey(report.type().id(), report.period().id()), id);
    return PageResponses.show(
        status,
        "periodreports/section.vm",
        subpage(report, section.heading()).failing(!errors.isEmpty()),
        SectionPage.of(report, section, authors, form, conflict, errors));
  }

  private Page subpage(PeriodReportView report, String title) {
    return Page.of(report.caller(), MenuSection.BUSINESS, title)
        .withBreadcrumbs(reports(), Link.to(report.title(), PeriodReportPage.url(report)));
  }

  private Link reports() {
    return Link.to("Reports", Urls.of("p", partnership, "reports"));
  }

  private String url(ReportKey key) {
    return Urls.of("p", partnership, "reports", key.type(), key.period());
  }

  private PeriodReportView require(ReportKey key) {
    return periodReportService.view(user(), key).orElseThrow(NotFoundException::new);
  }
}
