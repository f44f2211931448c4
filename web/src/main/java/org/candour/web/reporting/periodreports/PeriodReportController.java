package org.candour.web.reporting.periodreports;

import static org.candour.web.common.form.QuestionControls.numberOrZero;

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
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PeriodReportCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.application.reporting.periodreports.ReportTable;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Lists the annual and highlight reports, shows one, and handles writing and sending it. */
@Path("p/{partnership}/reports")
@Controller
@RequestScoped
public class PeriodReportController extends AbstractController {

  private static final String REPORT = "{register}/{period}";

  private static final Control<String> TEXT = Control.text("text");
  private static final Control<PersonId> AUTHOR =
      Control.text("author")
          .parse(PersonId::of, "Select who will write this section")
          .required("Select who will write this section");
  private static final Control<LocalDate> DUE =
      Control.date("due", "The due date").required("Enter the due date");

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
    PeriodReportView report = open(new ReportKey(type, period));
    return FormFlow.of(form -> reportPage(report, done)).show();
  }

  /** Sends the report for approval. */
  @POST
  @Path(REPORT)
  @Heavy
  public Response send(
      @PathParam("register") String type, @PathParam("period") String period, FormData data) {
    ReportKey key = new ReportKey(type, period);
    return FormFlow.of(form -> reportPage(open(key), null))
        .refusals(reasons -> atSections(open(key), reasons))
        .submit(
            data,
            options ->
                periodReportService.send(
                    user(),
                    key,
                    attachments,
                    CommandOptions.now().confirmingMatches(data.matchReason())),
            url(key),
            FlashMessage.PERIOD_REPORT_SENT);
  }

  private static List<FieldError> atSections(PeriodReportView report, List<Reason> reasons) {
    List<FieldError> errors = new ArrayList<>();
    for (Reason reason : reasons) {
      String anchor =
          reason
              .field()
              .flatMap(report::section)
              .map(section -> "section-" + section.id())
              .orElse("");
      errors.add(FieldError.of(reason, anchor));
    }
    return errors;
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
    PeriodReportView report = open(key);
    return report.section(id).orElseThrow(NotFoundException::new).canWrite() || report.canRequest()
        ? FormFlow.of(form -> sectionPage(report, id, false)).show()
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
      FormData data) {
    ReportKey key = new ReportKey(type, period);
    return data.is("do", "request") ? requestSection(key, id, data) : saveSection(key, id, data);
  }

  private Response requestSection(ReportKey key, String id, FormData data) {
    Supplier<PeriodReportCommand> command =
        () -> new PeriodReportCommand.RequestSection(id, AUTHOR.get(data), DUE.get(data));
    return FormFlow.of(form -> sectionPage(open(key), id, false))
        .controls(AUTHOR, DUE)
        .submit(
            data,
            options -> periodReportService.execute(user(), key, command.get(), options),
            url(key),
            FlashMessage.REPORT_SECTION_REQUESTED);
  }

  private Response saveSection(ReportKey key, String id, FormData data) {
    PeriodReportCommand command =
        new PeriodReportCommand.WriteSection(
            id, TEXT.find(data).orElse(""), numberOrZero(data.text("revision")));
    return FormFlow.of(form -> sectionPage(open(key), id, false))
        .refusals(
            reasons -> reasons.stream().map(reason -> FieldError.of(reason, TEXT.name())).toList())
        .submit(
            data,
            options -> periodReportService.execute(user(), key, command, options),
            saved -> PageResponses.redirectTo(url(key), FlashMessage.REPORT_SAVED),
            current -> conflict(current, id, data));
  }

  private Response conflict(PeriodReportView current, String id, FormData data) {
    String message =
        "A colleague saved this section while you were editing it. Add anything you want to keep from their version to yours, then save again.";
    return FormFlow.of(form -> sectionPage(current, id, true))
        .conflict(data, List.of(FieldError.input(TEXT.name(), message)));
  }

  private FormPage reportPage(PeriodReportView report, @Nullable String done) {
    return new FormPage(
        "periodreports/report.vm",
        Page.of(report.caller(), MenuSection.BUSINESS, report.title())
            .withBreadcrumbs(reports())
            .withBanner(FlashMessage.textFor(done)),
        PeriodReportPage.of(report));
  }

  private FormPage sectionPage(PeriodReportView report, String id, boolean conflict) {
    PeriodReportView.Section section = report.section(id).orElseThrow(NotFoundException::new);
    List<PeriodReportService.Author> authors =
        periodReportService.authors(
            user(), new ReportKey(report.type().id(), report.period().id()), id);
    return new FormPage(
        "periodreports/section.vm",
        subpage(report, section.heading()),
        SectionPage.of(report, section, authors, conflict));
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

  private PeriodReportView open(ReportKey key) {
    return periodReportService.view(user(), key).orElseThrow(NotFoundException::new);
  }
}
