package org.candour.web.assurance.scrutiny;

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
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.application.assurance.scrutiny.EligibleCases;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyReport;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.assurance.scrutiny.Worksheet;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.SamplingCommand;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The pages of a scrutineer's audits in one partnership: the sample, worksheets and report. */
@Path("p/{partnership}/scrutiny/audits")
@Controller
@RequestScoped
public class ScrutinyAuditController extends AbstractController {

  @Inject ScrutinyAuditService scrutinyAuditService;
  @Inject PageClock clock;

  @GET
  public Response list() {
    return showList(200, user(), List.of());
  }

  @POST
  public Response begin(FormData form) {
    return OutcomePage.of(
        audits()
            .begin(
                user(),
                new ScrutinyAuditCommand.BeginScrutinyAudit(form.text("type")),
                options(form)),
        audit -> PageResponses.redirectTo(url(audit)),
        (status, reasons) -> showList(status, user(), errors(reasons, field -> "")));
  }

  private Response showList(int status, TenantUser user, List<FieldError> errors) {
    ScrutinyWorkspace workspace = audits().workspace(user).orElseThrow(NotFoundException::new);
    Caller caller = workspace.caller();
    return PageResponses.show(
        status,
        "scrutiny/audits.vm",
        WorkspaceUrls.page(caller, "Audits").failing(!errors.isEmpty()),
        ScrutinyAuditListPage.of(
            List.of(workspace),
            caller.maySeeAccessLog()
                ? ScrutinyUrls.tabs(caller, WorkspaceUrls.audits(caller))
                : List.of(),
            today(),
            errors));
  }

  @GET
  @Path("{reference}")
  public Response audit(@QueryParam("done") @Nullable String done) {
    ScrutinyAuditView audit = audits().view(user(), reference).orElseThrow(NotFoundException::new);
    MultivaluedMap<String, String> defaults = new MultivaluedHashMap<>();
    ComparisonService.concepts(List.of(audit.caller().framework())).stream()
        .limit(1)
        .forEach(concept -> defaults.putSingle(SampleForm.CONCEPT, concept));
    return showAudit(
        200,
        audit,
        new SampleForm(audit.caller(), new FormData(defaults), today(), true),
        List.of(),
        done);
  }

  @POST
  @Path("{reference}")
  @RateLimited(RateLimit.COMPARISON)
  public Response sample(FormData data) {
    ScrutinyAuditView audit = audits().view(user(), reference).orElseThrow(NotFoundException::new);
    SampleForm form = new SampleForm(audit.caller(), data, today(), false);
    if (!form.errors().isEmpty()) {
      return showAudit(422, audit, form, form.errors(), null);
    }
    if (data.is("do", "count")) {
      return showAudit(200, audit, form, List.of(), null);
    }
    SamplingCommand.DrawSample draw = form.command();
    return OutcomePage.of(
        audits()
            .execute(
                user(),
                reference,
                new ScrutinyAuditCommand.TakeScrutinySample(
                    draw.frame(), draw.size(), draw.seed(), data.is("blind", "yes")),
                options(data)),
        drawn ->
            drawn.canSample()
                ? PageResponses.redirectTo(url(drawn))
                : PageResponses.redirectTo(url(drawn), FlashMessage.DRAWN),
        (status, reasons) ->
            showAudit(status, audit, form, reasons.stream().map(form::errors).toList(), null));
  }

  private Response showAudit(
      int status,
      ScrutinyAuditView audit,
      SampleForm form,
      List<FieldError> errors,
      @Nullable String done) {
    return PageResponses.show(
        status,
        "scrutiny/audit.vm",
        WorkspaceUrls.page(audit.caller(), title(audit))
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        ScrutinyAuditPage.of(
            audit,
            form,
            form.frame()
                .filter(frame -> audit.canSample() && errors.isEmpty())
                .flatMap(
                    frame -> audits().eligible(audit.caller().user(), audit.reference(), frame))
                .map(EligibleCases::displayText)
                .orElse(""),
            errors));
  }

  @GET
  @Path("{reference}/worksheets/{place: \\d{1,9}}")
  public Response worksheet(
      @PathParam("place") int position, @QueryParam("done") @Nullable String done) {
    Worksheet sheet =
        audits().worksheet(user(), reference, position).orElseThrow(NotFoundException::new);
    return showWorksheet(
        200,
        sheet,
        FormPrefill.with(FormAnswers.ANSWER, WorksheetPage.fields(sheet), sheet.answers()),
        List.of(),
        done);
  }

  /** Saves the worksheet, ends its blind stage or leaves the case out, according to {@code do}. */
  @POST
  @Path("{reference}/worksheets/{place: \\d{1,9}}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response saveWorksheet(@PathParam("place") int position, FormData form) {
    Worksheet sheet =
        audits().worksheet(user(), reference, position).orElseThrow(NotFoundException::new);
    FormAnswers answers = FormAnswers.read(FormAnswers.ANSWER, WorksheetPage.fields(sheet), form);
    if (!answers.errors().isEmpty()) {
      return showWorksheet(422, sheet, form, answers.errors(), null);
    }
    ScrutinyAuditCommand command =
        switch (form.text("do")) {
          case "save" -> new ScrutinyAuditCommand.SaveWorksheet(position, answers.values());
          case "decide" ->
              new ScrutinyAuditCommand.RecordOwnDecision(
                  position,
                  Optional.of(form.text("option")),
                  form.text(ScrutinyAuditEvent.OWN_REASONS));
          case "reveal" ->
              new ScrutinyAuditCommand.RecordOwnDecision(position, Optional.empty(), "");
          case "conflict" -> new ScrutinyAuditCommand.LeaveOutCase(position, form.text("reason"));
          default -> throw new BadRequestException();
        };
    return OutcomePage.of(
        audits().execute(user(), reference, command, options(form)),
        audit ->
            command instanceof ScrutinyAuditCommand.RecordOwnDecision
                ? PageResponses.redirectTo(
                    url(audit) + "/worksheets/" + position, FlashMessage.OUTCOME_REVEALED)
                : PageResponses.redirectTo(url(audit), FlashMessage.RECORDED),
        (status, reasons) ->
            showWorksheet(
                status,
                sheet,
                form.is("do", "conflict") ? withSaved(sheet, form) : form,
                errors(
                    reasons,
                    field ->
                        Set.of("option", "reason", ScrutinyAuditEvent.OWN_REASONS).contains(field)
                            ? field
                            : ""),
                null));
  }

  /** The conflict form does not send the worksheet's answers, which are still to be shown. */
  private static FormData withSaved(Worksheet sheet, FormData form) {
    FormData saved =
        FormPrefill.with(FormAnswers.ANSWER, WorksheetPage.fields(sheet), sheet.answers());
    saved.fields().putSingle("reason", form.text("reason"));
    return saved;
  }

  private Response showWorksheet(
      int status, Worksheet sheet, FormData form, List<FieldError> errors, @Nullable String done) {
    return PageResponses.show(
        status,
        "scrutiny/worksheet.vm",
        below(sheet.audit(), "Worksheet for " + sheet.reference())
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        WorksheetPage.of(sheet, form, errors));
  }

  @GET
  @Path("{reference}/report")
  public Response report(
      @QueryParam("edit") boolean edit, @QueryParam("done") @Nullable String done) {
    ScrutinyReport report = audits().report(user(), reference).orElseThrow(NotFoundException::new);
    return showReport(
        200,
        ScrutinyReportPage.of(report, ScrutinyReportPage.saved(report.audit()), edit, List.of()),
        done);
  }

  /** Saves or submits the draft, according to {@code do}. */
  @POST
  @Path("{reference}/report")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response saveReport(FormData form) {
    long revision =
        form.text("revision").matches("[0-9]{1,9}") ? Long.parseLong(form.text("revision")) : -1;
    boolean submit = form.is("do", "submit");
    ScrutinyAuditCommand command =
        submit
            ? new ScrutinyAuditCommand.SubmitScrutinyReport(revision, false)
            : new ScrutinyAuditCommand.SaveScrutinyReport(
                form.text(ScrutinyAuditEvent.FINDINGS),
                form.text(ScrutinyAuditEvent.CONCLUSIONS),
                ScrutinyReportPage.recommendationFields(
                        form.after(ScrutinyAuditEvent.RECOMMENDATION).size())
                    .stream()
                    .map(form::text)
                    .toList(),
                revision);
    return OutcomePage.of(
        audits().execute(user(), reference, command, options(form)),
        audit ->
            PageResponses.redirectTo(
                url(audit) + "/report",
                submit ? FlashMessage.AUDIT_SUBMITTED : FlashMessage.AUDIT_DRAFT_SAVED),
        (status, reasons) ->
            showReport(
                status,
                ScrutinyReportPage.of(
                    audits().report(user(), reference).orElseThrow(NotFoundException::new),
                    form,
                    !submit,
                    errors(
                        reasons,
                        field ->
                            form.fields().containsKey(field) && !field.equals("revision")
                                ? field
                                : "")),
                null));
  }

  private Response showReport(int status, ScrutinyReportPage page, @Nullable String done) {
    return PageResponses.show(
        status,
        "scrutiny/report.vm",
        below(page.report().audit(), "Audit report")
            .failing(!page.errors().isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        page);
  }

  private static Page below(ScrutinyAuditView audit, String title) {
    return WorkspaceUrls.page(audit.caller(), title, Link.to(title(audit), url(audit)));
  }

  private static String title(ScrutinyAuditView audit) {
    return audit.type().name() + " " + audit.reference();
  }

  private static String url(ScrutinyAuditView audit) {
    return WorkspaceUrls.audit(audit.caller(), audit.reference());
  }

  static List<FieldError> errors(List<Reason> reasons, Function<String, String> control) {
    return reasons.stream()
        .map(reason -> FieldError.of(reason, reason.field().map(control).orElse("")))
        .toList();
  }

  static CommandOptions options(FormData form) {
    return new CommandOptions(
            EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), form.key())
        .confirmingMatches(form.matchReason());
  }

  private ScrutinyAuditService audits() {
    return scrutinyAuditService;
  }

  private LocalDate today() {
    return LondonTime.dayOf(clock.instant());
  }
}
