package org.candour.web.assurance.scrutiny;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.assurance.scrutiny.JointAuditService;
import org.candour.application.assurance.scrutiny.JointAuditView;
import org.candour.application.assurance.scrutiny.JointResult;
import org.candour.application.common.sections.Markdown;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.rule.Sentence;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.QuestionControls;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The pages of a joint audit. Anyone but its author gets 404. */
@Path("scrutiny/joint/{joint}")
public class JointAuditController extends AbstractPageController {
  private static final Control<String> CONCLUSIONS =
      Control.narrative("text", "Conclusions").required("Enter your conclusions");

  @Inject JointAuditService audits;

  @GET
  public Response audit(@PathParam("joint") String id) {
    return auditFlow(open(id), "").show();
  }

  /** Submits the report to each board that does not have it yet. */
  @POST
  public Response submit(@PathParam("joint") String id, FormData data) {
    return auditFlow(open(id), "")
        .submit(
            data,
            options -> audits.submit(account(), id, revision(data), options),
            result ->
                respond(
                    result,
                    data,
                    auditFlow(result.audit(), onlyIn("Your report was submitted to", result)),
                    FlashMessage.AUDIT_SUBMITTED));
  }

  @GET
  @Path("conclusions")
  public Response conclusions(@PathParam("joint") String id) {
    JointAuditView audit = open(id);
    return audit.unsubmitted().isEmpty()
        ? PageResponses.redirectTo(JointAuditUrls.audit(id) + "/copies")
        : conclusionsFlow(audit, "")
            .show(FormData.empty().with(CONCLUSIONS.name(), audit.conclusions().asMarkdown()));
  }

  @POST
  @Path("conclusions")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response saveConclusions(@PathParam("joint") String id, FormData data) {
    JointAuditView audit = open(id);
    String text =
        Markdown.fromEditor(data.verbatim(CONCLUSIONS.name()), audit.conclusions().asMarkdown());
    return conclusionsFlow(audit, "")
        .submit(
            data,
            options -> audits.saveConclusions(account(), id, text, revision(data), options),
            result ->
                respond(
                    result,
                    data,
                    conclusionsFlow(
                        result.audit(), onlyIn("Your conclusions were saved for", result)),
                    FlashMessage.RECORDED));
  }

  /** Shows each board's copy of the report. */
  @GET
  @Path("copies")
  public Response copies(@PathParam("joint") String id) {
    JointAuditView audit = open(id);
    return PageResponses.show(
        "scrutiny/joint-copies.vm",
        below(audit, "Each board’s copy"),
        new JointCopiesPage(
            audit.parts().stream()
                .flatMap(part -> audits.preview(audit, part).stream())
                .map(ScrutinyReportPage::of)
                .toList()));
  }

  /** If only some partnerships have the change, shows the form again for the others. */
  private static Response respond(
      JointResult result, FormData data, FormFlow retry, FlashMessage success) {
    return result.isComplete()
        ? PageResponses.redirectTo(JointAuditUrls.audit(result.audit().id()), success)
        : retry.reject(data, retry.place(result.reasons()));
  }

  private static String onlyIn(String start, JointResult result) {
    return start
        + " "
        + Sentence.and(result.done())
        + ", but not "
        + Sentence.and(result.failed().stream().map(JointResult.Failure::name).toList())
        + ". Trying again will not repeat what was done.";
  }

  private static FormFlow auditFlow(JointAuditView audit, String notice) {
    return FormFlow.of(
        "scrutiny/joint-audit.vm",
        WorkspaceUrls.page(ScrutineerMenu.AUDITS, audit.words().title()),
        form -> new JointAuditPage(audit, notice));
  }

  private static FormFlow conclusionsFlow(JointAuditView audit, String notice) {
    return FormFlow.of(
            "scrutiny/joint-conclusions.vm",
            below(audit, "Conclusions"),
            form -> new JointAuditPage(audit, notice))
        .controls(CONCLUSIONS)
        .refusalAt(ScrutinyAuditEvent.CONCLUSIONS, CONCLUSIONS.name());
  }

  private static Page below(JointAuditView audit, String title) {
    return WorkspaceUrls.page(ScrutineerMenu.AUDITS, title)
        .withBreadcrumbs(Link.to(audit.words().title(), JointAuditUrls.audit(audit.id())));
  }

  private static long revision(FormData data) {
    return QuestionControls.numberOrZero(data.text("revision"));
  }

  private JointAuditView open(String id) {
    return found(audits.view(account(), id));
  }
}
