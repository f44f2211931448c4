package org.candour.web.assurance.audit;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.audit.AuditFormView;
import org.candour.application.common.command.AuditCommand;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditSubject;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The pages on which an agency answers an audit, and on which its grades are moderated. */
@Path("p/{partnership}/cases/{reference}/audit")
@Controller
@RequestScoped
public class AuditFormController extends AbstractAuditController {

  @GET
  @Path("forms/{agency}/{subject}")
  public Response form(
      @PathParam("agency") String agency,
      @PathParam("subject") String subject,
      @QueryParam("done") @Nullable String done) {
    return show(200, open(agency, subject), false, FormData.empty(), List.of(), done);
  }

  /** Sends the form, or saves it and goes where the {@code do} field says. */
  @POST
  @Path("forms/{agency}/{subject}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response answer(
      @PathParam("agency") String agency, @PathParam("subject") String subject, FormData form) {
    AuditFormView view = open(agency, subject);
    Audit audit = view.of().audit();
    List<FieldError> errors = AuditFormPage.validate(audit, form);
    if (!errors.isEmpty()) {
      return show(REFUSED, view, false, form, errors, null);
    }
    AuditUrls urls = AuditUrls.of(view.of());
    boolean sends = form.is("do", "send");
    String next =
        sends
            ? urls.base()
            : form.is("do", "concern")
                ? urls.concerns() + "?about=" + Urls.encode(agency + "/" + subject)
                : urls.form(agency, subject);
    return execute(
        view.of(),
        new AuditCommand.AnswerAudit(
            agency,
            subject,
            AuditFormPage.given(audit, form),
            form.is("do", "nothing"),
            sends,
            false),
        form,
        next,
        sends ? FlashMessage.AUDIT_FORM_SENT : FlashMessage.AUDIT_FORM_SAVED,
        (status, reasons) ->
            show(status, view, false, form, AuditFormPage.errors(audit, reasons), null));
  }

  @GET
  @Path("moderation/{agency}")
  public Response moderation(@PathParam("agency") String agency) {
    return show(200, openToModerate(agency), true, FormData.empty(), List.of(), null);
  }

  @POST
  @Path("moderation/{agency}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response moderate(@PathParam("agency") String agency, FormData form) {
    AuditFormView view = openToModerate(agency);
    Audit audit = view.of().audit();
    return execute(
        view.of(),
        new AuditCommand.ModerateAudit(agency, AuditFormPage.given(audit, form)),
        form,
        AuditUrls.of(view.of()).base(),
        FlashMessage.AUDIT_MODERATED,
        (status, reasons) ->
            show(status, view, true, form, AuditFormPage.errors(audit, reasons), null));
  }

  private AuditFormView open(String agency, String subject) {
    return auditService
        .form(user(), reference, agency, subject)
        .orElseThrow(NotFoundException::new);
  }

  private AuditFormView openToModerate(String agency) {
    return Optional.of(open(agency, AuditSubject.SELF))
        .filter(view -> view.of().moderates(view.agency()))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      AuditFormView view,
      boolean moderating,
      FormData form,
      List<FieldError> errors,
      @Nullable String done) {
    return PageResponses.show(
        status,
        moderating ? "audit/moderation.vm" : "audit/form.vm",
        frame(
            view.of(),
            moderating ? "Moderate a self-assessment" : "Audit form: " + view.subject().label(),
            errors,
            done),
        AuditFormPage.of(view, moderating, form, errors));
  }
}
