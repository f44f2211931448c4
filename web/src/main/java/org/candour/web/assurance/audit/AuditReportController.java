package org.candour.web.assurance.audit;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import org.candour.application.assurance.audit.AuditReport;
import org.candour.application.assurance.audit.AuditReportService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.challenges.ChallengeAnswerForm;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.common.sections.SectionEditor;
import org.candour.web.common.sections.SectionFlow;
import org.jspecify.annotations.Nullable;

/** Shows an audit's report, and handles writing and sending it. */
@Path("p/{partnership}/cases/{reference}/audit/report")
public class AuditReportController extends AbstractPageController {
  @Inject EmailAvailability email;
  @Inject AuditReportService auditReportService;
  @Inject AttachmentService attachments;

  /** Opens the editor for those who are writing the report, and otherwise shows all of it. */
  @GET
  public Response report(@QueryParam("preview") @Nullable String preview) {
    AuditReport report = open();
    return preview != null || !report.canEdit()
        ? FormFlow.of(form -> page("audit/report.vm", report, AuditReportTemplate.SUMMARY)).show()
        : editor(
                SectionEditor.firstLeft(
                    AuditReportPage.editor(report, AuditReportTemplate.SUMMARY).outline()))
            .show(report, FormData.empty());
  }

  @GET
  @Path("sections/{section}")
  public Response section(@PathParam("section") String id) {
    AuditReport report = open();
    require(report.section(id).isPresent());
    return report.canEdit()
        ? editor(id).show(report, FormData.empty())
        : PageResponses.redirectTo(AuditUrls.of(report.view()).report());
  }

  /** Saves a section, and then does what the button says. */
  @POST
  @Path("sections/{section}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(@PathParam("section") String id, FormData data) {
    AuditReport report = open();
    require(report.section(id).isPresent());
    if (SectionFlow.hasAnswer(data)) {
      return answerChallenge(report, id, data);
    }
    return editor(id).submit(report, data, saver(report, id));
  }

  /** Sends the report, after saving the section that is open. */
  @POST
  @Heavy
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    AuditReport report = open();
    String id = data.text("section");
    require(report.section(id).isPresent());
    if (SectionFlow.hasAnswer(data)) {
      return answerChallenge(report, id, data);
    }
    SectionFlow<AuditReport> editor = editor(id);
    return editor.submit(
        report,
        data,
        saver(report, id),
        (saved, form) -> dispatch(editor.form(saved), saved, form));
  }

  private Response answerChallenge(AuditReport report, String id, FormData data) {
    return editor(id)
        .answer(
            report,
            data,
            saver(report, id),
            new ChallengeAnswerForm(caseService, user(), reference, email.hasServer()),
            this::open);
  }

  private Response dispatch(FormFlow flow, AuditReport report, FormData data) {
    List<SectionEditor.Entry> outline = AuditReportPage.outline(report);
    return flow.eachRefusal(reason -> SectionEditor.errorAt(reason, outline, List.of()))
        .submit(
            data,
            options ->
                auditReportService.send(
                    user(),
                    reference,
                    attachments,
                    CommandOptions.now().confirmingMatches(data.matchReason())),
            AuditUrls.of(report.view()).report(),
            FlashMessage.AUDIT_REPORT_SENT);
  }

  private SectionFlow.Saver<AuditReport> saver(AuditReport report, String id) {
    String review = report.view().review().review();
    return (input, options) ->
        auditReportService.save(
            user(),
            reference,
            new ReportCommand.SaveReportSection(
                review, id, input.text(), input.revision(), Map.of(), true),
            options);
  }

  private SectionFlow<AuditReport> editor(String id) {
    return new SectionFlow<>(
        report -> AuditReportPage.editor(report, id),
        report -> page("audit/editor.vm", report, id));
  }

  private static FormPage page(String template, AuditReport report, String id) {
    return new FormPage(
        template,
        CaseHeader.subpage(report.view().caseView(), report.template().name()),
        AuditReportPage.of(report, id));
  }

  private AuditReport open() {
    return found(auditReportService.view(user(), reference));
  }
}
