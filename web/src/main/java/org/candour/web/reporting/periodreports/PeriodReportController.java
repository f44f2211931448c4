package org.candour.web.reporting.periodreports;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PeriodReportCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.application.reporting.periodreports.ReportTable;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeAnswerForm;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.common.sections.SectionEditor;
import org.candour.web.common.sections.SectionFlow;
import org.jspecify.annotations.Nullable;

/** Lists the annual and highlight reports, shows one, and handles writing and sending it. */
@Path("p/{partnership}/reports")
public class PeriodReportController extends AbstractPageController {

  private static final String REPORT = "{register}/{period}";

  private static final Control<PersonId> AUTHOR =
      Control.text("author")
          .parse(PersonId::of, "Select who will write this section")
          .required("Select who will write this section");
  private static final Control<LocalDate> DUE =
      Control.date("due", "The due date").required("Enter the due date");

  @Inject EmailAvailability email;
  @Inject PeriodReportService periodReportService;
  @Inject AttachmentService attachments;

  /** Lists the reports, or redirects to the one that a matter produces. */
  @PathParam("register")
  @DefaultValue("")
  String type = "";

  @PathParam("period")
  @DefaultValue("")
  String period = "";

  @GET
  public Response list(
      @QueryParam("reference") @Nullable String reference,
      @QueryParam("section") @Nullable String section) {
    Caller caller = caller();
    if (reference != null) {
      return PageResponses.redirectTo(
          url(found(periodReportService.keyOf(caller.user(), reference)))
              + (section == null || section.isBlank() ? "" : Urls.of("sections", section)));
    }
    return PageResponses.show(
        "periodreports/list.vm",
        Page.of(caller, MenuSection.BUSINESS, "Reports")
            .withBreadcrumbs(Link.to("Business", Urls.of("p", partnership, "business"))),
        ReportListPage.of(caller, periodReportService.list(caller.user())));
  }

  /** Opens the editor for those who are writing the report, and otherwise shows all of it. */
  @GET
  @Path(REPORT)
  public Response report(@QueryParam("preview") @Nullable String preview) {
    PeriodReportView report = open();
    if (preview != null || !report.isBeingWritten()) {
      return FormFlow.of(form -> reportPage(report)).show();
    }

    return showEditor(report, PeriodEditorPage.firstSection(report, challenges(report)));
  }

  /** Sends the report for approval, after saving any section that is open in the editor. */
  @POST
  @Path(REPORT)
  @Heavy
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    PeriodReportView report = open();
    String id = data.text("section");
    if (report.section(id).isEmpty()) {
      return sendForApproval(FormFlow.of(form -> reportPage(report)), report, data);
    }
    if (SectionFlow.hasAnswer(data)) {
      return answerChallenge(report, id, data);
    }
    SectionFlow<PeriodReportView> editor = editor(id);
    return editor.submit(
        report, data, saver(id), (saved, form) -> sendForApproval(editor.form(saved), saved, form));
  }

  private Response sendForApproval(FormFlow flow, PeriodReportView report, FormData data) {
    List<SectionEditor.Entry> outline = PeriodEditorPage.outline(report);
    return flow.refusals(
            reasons ->
                reasons.stream()
                    .map(reason -> SectionEditor.errorAt(reason, outline, List.of("challenge")))
                    .toList())
        .submit(
            data,
            options ->
                periodReportService.send(
                    user(),
                    key(),
                    attachments,
                    CommandOptions.now().confirmingMatches(data.matchReason())),
            url(key()),
            FlashMessage.PERIOD_REPORT_SENT);
  }

  @GET
  @Path(REPORT + "/tables/{table}")
  public Response sources(@PathParam("table") String id) {
    PeriodReportView report = found(periodReportService.withSources(user(), key()));
    ReportTable table = found(report.table(id));
    return PageResponses.show(
        "periodreports/sources.vm",
        subpage(report, table.title()),
        TableSourcesPage.of(report, table));
  }

  @GET
  @Path(REPORT + "/sections/{section}")
  public Response section(@PathParam("section") String id) {
    PeriodReportView report = open();
    require(report.section(id).isPresent());
    return report.isBeingWritten() ? showEditor(report, id) : PageResponses.redirectTo(url(key()));
  }

  /** Saves a section, and then does what the button says. */
  @POST
  @Path(REPORT + "/sections/{section}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(@PathParam("section") String id, FormData data) {
    PeriodReportView report = open();
    require(report.section(id).isPresent());
    if (SectionFlow.hasAnswer(data)) {
      return answerChallenge(report, id, data);
    }
    SectionFlow<PeriodReportView> editor = editor(id);
    return data.is("do", "request")
        ? editor.submit(
            report, data, saver(id), (saved, form) -> requestSection(editor.form(saved), id, form))
        : editor.submit(report, data, saver(id));
  }

  private Response answerChallenge(PeriodReportView report, String id, FormData data) {
    ChallengeAnswerForm answers =
        new ChallengeAnswerForm(caseService, user(), found(report.reference()), email.hasServer());
    return editor(id).answer(report, data, saver(id), answers, () -> open());
  }

  private ChallengeList challenges(PeriodReportView report) {
    return report
        .reference()
        .flatMap(matter -> caseService.view(user(), matter))
        .map(ChallengeList::of)
        .orElse(ChallengeList.NONE);
  }

  private Response requestSection(FormFlow flow, String id, FormData data) {
    Supplier<PeriodReportCommand> command =
        () -> new PeriodReportCommand.RequestSection(id, AUTHOR.get(data), DUE.get(data));
    return flow.controls(AUTHOR, DUE)
        .submit(
            data,
            options -> periodReportService.execute(user(), key(), command.get(), options),
            url(key()) + Urls.of("sections", id),
            FlashMessage.REPORT_SECTION_REQUESTED);
  }

  private SectionFlow.Saver<PeriodReportView> saver(String id) {
    return (input, options) ->
        periodReportService.execute(
            user(),
            key(),
            new PeriodReportCommand.WriteSection(
                id, input.text().orElse(""), input.revision(), true),
            options);
  }

  /** Suggests the person asked to write the section, or else its usual author. */
  private Response showEditor(PeriodReportView report, String id) {
    Optional<PersonId> author =
        report
            .section(id)
            .flatMap(PeriodReportView.Section::request)
            .map(PeriodReportView.Request::author)
            .or(
                () ->
                    periodReportService.authors(user(), key(), id).stream()
                        .filter(PeriodReportService.Author::suggested)
                        .map(PeriodReportService.Author::person)
                        .findFirst());
    return editor(id)
        .show(report, FormData.empty().with(AUTHOR.name(), author.map(PersonId::value).orElse("")));
  }

  private SectionFlow<PeriodReportView> editor(String id) {
    return new SectionFlow<>(
        report -> PeriodEditorPage.editor(report, id).with(challenges(report)),
        report ->
            new FormPage(
                "periodreports/editor.vm",
                layout(report),
                PeriodEditorPage.of(report, id, periodReportService.authors(user(), key(), id))
                    .with(challenges(report))));
  }

  private FormPage reportPage(PeriodReportView report) {
    return new FormPage(
        "periodreports/report.vm", layout(report), PeriodReportPage.of(report, challenges(report)));
  }

  private Page layout(PeriodReportView report) {
    return Page.of(report.caller(), MenuSection.BUSINESS, report.title())
        .withBreadcrumbs(reports());
  }

  private Page subpage(PeriodReportView report, String title) {
    return Page.of(report.caller(), MenuSection.BUSINESS, title)
        .withBreadcrumbs(reports(), Link.to(report.title(), PeriodReportPage.url(report)));
  }

  private Link reports() {
    return Link.to("Reports", Urls.of("p", partnership, "reports"));
  }

  private ReportKey key() {
    return new ReportKey(type, period);
  }

  private String url(ReportKey report) {
    return Urls.of("p", partnership, "reports", report.type(), report.period());
  }

  private PeriodReportView open() {
    return found(periodReportService.view(user(), key()));
  }
}
