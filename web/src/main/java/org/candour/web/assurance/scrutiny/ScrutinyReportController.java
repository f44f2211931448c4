package org.candour.web.assurance.scrutiny;

import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.assurance.scrutiny.ScrutinyReport;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.QuestionControls;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.common.sections.SectionEditor;
import org.candour.web.common.sections.SectionFlow;
import org.jspecify.annotations.Nullable;

/** Shows a scrutiny report, and handles writing and submitting it. */
@Path("p/{partnership}/scrutiny/audits/{reference}/report")
public class ScrutinyReportController extends AbstractPageController {
  @Inject ScrutinyAuditService audits;

  /** Opens the editor for the author of a draft, and otherwise shows the whole report. */
  @GET
  public Response report(@QueryParam("preview") @Nullable String preview) {
    ScrutinyReport report = open();
    return preview == null && report.audit().canEdit()
        ? editor(SectionEditor.firstLeft(ScrutinyEditorPage.outline(report)))
            .show(report, FormData.empty())
        : whole(report).show();
  }

  /** Submits the draft from its preview. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    ScrutinyReport report = open();
    if (!data.is("do", "submit")) {
      throw new BadRequestException();
    }
    return submit(whole(report), report, data);
  }

  @GET
  @Path("sections/{section}")
  public Response edit(@PathParam("section") String id) {
    ScrutinyReport report = open();
    return report.audit().canEdit()
        ? editor(id).show(report, FormData.empty())
        : PageResponses.redirectTo(ScrutinyReportPage.of(report).url());
  }

  /** Saves a section, and then does what the button says. */
  @POST
  @Path("sections/{section}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(@PathParam("section") String id, FormData data) {
    ScrutinyReport report = open();
    SectionFlow<ScrutinyReport> editor = editor(id);
    long latest = editor.editors().apply(report).section().revision();
    SectionFlow.Saver<ScrutinyReport> saver =
        (input, options) ->
            input.revision() == latest
                ? audits
                    .execute(
                        user(), reference, ScrutinyEditorPage.saving(report, id, input), options)
                    .map(saved -> open())
                : new Outcome.Changed<>(report);
    return data.is("do", "submit")
        ? editor.submit(
            report, data, saver, (saved, form) -> submit(editor.form(saved), saved, form))
        : editor.submit(report, data, saver);
  }

  private Response submit(FormFlow flow, ScrutinyReport report, FormData data) {
    ScrutinyAuditCommand command =
        new ScrutinyAuditCommand.SubmitScrutinyReport(
            QuestionControls.numberOrZero(data.text("revision")));
    return flow.submit(
        data,
        options -> audits.execute(user(), reference, command, options),
        ScrutinyReportPage.of(report).url(),
        FlashMessage.AUDIT_SUBMITTED);
  }

  private ScrutinyReport open() {
    return found(audits.report(user(), reference));
  }

  private static FormFlow whole(ScrutinyReport report) {
    return FormFlow.of("scrutiny/report.vm", layout(report), form -> ScrutinyReportPage.of(report));
  }

  private static SectionFlow<ScrutinyReport> editor(String id) {
    return new SectionFlow<>(
        report -> ScrutinyEditorPage.of(report, id).editor(),
        report ->
            new FormPage("scrutiny/editor.vm", layout(report), ScrutinyEditorPage.of(report, id)));
  }

  private static Page layout(ScrutinyReport report) {
    return ScrutinyAuditController.below(report.audit(), "Audit report");
  }
}
