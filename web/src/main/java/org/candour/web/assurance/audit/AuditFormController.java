package org.candour.web.assurance.audit;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.assurance.audit.AuditFormView;
import org.candour.application.assurance.audit.AuditService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.work.home.HomeService;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditSubject;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The pages on which an agency answers an audit, and on which its grades are moderated. */
@Path("p/{partnership}/cases/{reference}/audit")
public class AuditFormController extends AbstractTaskController {
  @Inject AuditService auditService;
  @Inject HomeService homeService;

  @GET
  @Path("forms/{agency}/{subject}")
  public Response form(@PathParam("subject") String subject) {
    AuditFormView view = open(agency, subject);
    return answerFlow(view).show();
  }

  /** Sends the form, or saves it and goes where the {@code do} field says. */
  @POST
  @Path("forms/{agency}/{subject}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response answer(@PathParam("subject") String subject, FormData form) {
    AuditFormView view = open(agency, subject);
    boolean sends = form.is("do", "send");

    AuditUrls urls = AuditUrls.of(view.of());
    String next =
        switch (form.text("do")) {
          case "send" -> urls.base();
          case "concern" -> urls.concerns() + "?about=" + Urls.encode(agency + "/" + subject);
          default -> urls.form(agency, subject);
        };
    return thenNextTask(
        () ->
            answerFlow(view)
                .save(
                    form,
                    (data, options) ->
                        auditService.execute(
                            user(),
                            reference,
                            new AuditCommand.AnswerAudit(
                                agency,
                                subject,
                                answers(view, data),
                                data.is("do", "nothing"),
                                sends,
                                data.is("negatives", "yes")),
                            options),
                    next,
                    sends ? FlashMessage.AUDIT_FORM_SENT : FlashMessage.ANSWERS_SAVED));
  }

  private FormFlow answerFlow(AuditFormView view) {
    Audit audit = view.of().audit();
    String title = "Audit form: " + view.subject().label();
    return AuditAnswerFields.flow(
            audit,
            form ->
                new FormPage("audit/form.vm", layout(view, title), AuditFormPage.toAnswer(view)))
        .editing(AuditAnswerFields.prefill(audit, view::to))
        .check(data -> AuditAnswerFields.contradictions(audit, data));
  }

  @GET
  @Path("moderation/{agency}")
  public Response moderation() {
    AuditFormView view = openToModerate(agency);
    return moderationFlow(view).show();
  }

  @POST
  @Path("moderation/{agency}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response moderate(FormData form) {
    AuditFormView view = openToModerate(agency);

    return thenNextTask(
        () ->
            moderationFlow(view)
                .save(
                    form,
                    (data, options) ->
                        auditService.execute(
                            user(),
                            reference,
                            new AuditCommand.ModerateAudit(agency, answers(view, data)),
                            options),
                    AuditUrls.of(view.of()).base(),
                    FlashMessage.AUDIT_MODERATED));
  }

  private FormFlow moderationFlow(AuditFormView view) {
    return AuditAnswerFields.flow(
            view.of().audit(),
            form ->
                new FormPage(
                    "audit/moderation.vm",
                    layout(view, "Moderate a self-assessment"),
                    AuditFormPage.toModerate(view)))
        .editing(AuditAnswerFields.prefill(view.of().audit(), view::moderatedAnswer));
  }

  private Page layout(AuditFormView view, String title) {
    CaseView matter = view.of().caseView();
    return CaseHeader.forSoleRequest(CaseHeader.subpage(matter, title), matter, homeService);
  }

  private static List<AuditCommand.Given> answers(AuditFormView view, FormData data) {
    return AuditAnswerFields.read(view.of().audit(), data);
  }

  private AuditFormView open(String agency, String subject) {
    return found(auditService.form(user(), reference, agency, subject));
  }

  private AuditFormView openToModerate(String agency) {
    AuditFormView view = open(agency, AuditSubject.SELF);
    require(view.of().moderates(view.agency()));
    return view;
  }
}
