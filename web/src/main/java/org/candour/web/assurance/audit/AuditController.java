package org.candour.web.assurance.audit;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.time.EventTime;
import org.candour.engine.audit.AuditFields;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The pages on which an audit is set up and its results are read. */
@Path("p/{partnership}/cases/{reference}/audit")
@Controller
@RequestScoped
public class AuditController extends AbstractAuditController {
  @Inject MatterService matterService;

  @GET
  public Response show(
      @QueryParam("grade") @DefaultValue("") String grade,
      @QueryParam("done") @Nullable String done) {
    AuditView view = open();
    return PageResponses.show(
        view.caseView().isLimited() ? "audit/request.vm" : "audit/audit.vm",
        frame(view, view.caseView().title() + ": audit", List.of(), done),
        AuditPage.of(view, grade));
  }

  /** Shows every answer to one question, by default the first. */
  @GET
  @Path("answers")
  public Response answers(@QueryParam("question") @DefaultValue("") String id) {
    AuditView view = open();
    AuditQuestion question =
        view.audit().questions().stream()
            .filter(each -> view.readsAll() && (id.isEmpty() || each.id().equals(id)))
            .findFirst()
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "audit/answers.vm",
        frame(view, view.caseView().title() + ": answers", List.of(), null),
        AuditAnswersPage.of(view, question));
  }

  @GET
  @Path("questions")
  public Response questions(@QueryParam("done") @Nullable String done) {
    AuditView view = openAsLead();
    return view.audit().isSent()
        ? PageResponses.redirectTo(AuditUrls.of(view).base())
        : showQuestions(200, view, FormData.empty(), List.of(), done);
  }

  /** Saves the questions, or copies those of the audit in the {@code from} field. */
  @POST
  @Path("questions")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response saveQuestions(FormData form) {
    AuditView view = openAsLead();
    List<FieldError> errors = AuditQuestionsPage.validate(view, form);
    if (!errors.isEmpty()) {
      return showQuestions(REFUSED, view, form, errors, null);
    }
    return execute(
        view,
        form.is("do", "copy")
            ? new AuditCommand.CopyAuditQuestions(form.text("from"))
            : AuditQuestionsPage.command(view, form),
        form,
        form.is("do", "save") ? AuditUrls.of(view).base() : AuditUrls.of(view).questions(),
        FlashMessage.AUDIT_QUESTIONS,
        (status, reasons) ->
            showQuestions(
                status,
                view,
                form,
                reasons.stream()
                    .map(
                        reason ->
                            FieldError.of(
                                reason,
                                reason
                                    .field()
                                    .filter(Set.of("grades", "from")::contains)
                                    .orElse("")))
                    .toList(),
                null));
  }

  private Response showQuestions(
      int status, AuditView view, FormData form, List<FieldError> errors, @Nullable String done) {
    TenantUser user = view.caseView().caller().user();
    List<Question.Pick> earlier =
        matterService.registers(user).stream()
            .map(MatterService.Summary::type)
            .filter(
                type ->
                    type.audit()
                        .filter(rules -> rules.scope() == view.audit().rules().scope())
                        .isPresent())
            .flatMap(type -> matterService.register(user, type.id()).stream())
            .flatMap(register -> register.matters().stream())
            .filter(matter -> !matter.reference().equals(reference))
            .map(
                matter ->
                    new Question.Pick(
                        matter.reference(),
                        matter.title() + " (" + matter.reference() + ")",
                        false))
            .toList();
    return PageResponses.show(
        status,
        "audit/questions.vm",
        frame(view, "Audit questions", errors, done),
        AuditQuestionsPage.of(view, earlier, form, errors));
  }

  @GET
  @Path("subjects/{subject}")
  public Response subject(
      @PathParam("subject") String subject, @QueryParam("done") @Nullable String done) {
    AuditView view = openAsLead();
    FormData stored =
        subject.equals(AuditUrls.NEW)
            ? FormData.empty()
            : AuditSubjectPage.prefill(
                view.audit().topic(subject).orElseThrow(NotFoundException::new));
    return showSubject(200, view, subject, stored, List.of(), done);
  }

  @POST
  @Path("subjects/{subject}")
  public Response saveSubject(@PathParam("subject") String subject, FormData form) {
    AuditView view = openAsLead();
    DateInput born = DateInput.read(AuditFields.BORN, form);
    if (born.errors().isPresent()) {
      return showSubject(
          REFUSED,
          view,
          subject,
          form,
          List.of(FieldError.input(AuditFields.BORN, "The date of birth " + born.errors().get())),
          null);
    }
    boolean removes = form.is("do", "remove");
    return execute(
        view,
        removes
            ? new AuditCommand.RemoveAuditSubject(subject)
            : new AuditCommand.RecordAuditSubject(
                Optional.of(subject).filter(id -> !id.equals(AuditUrls.NEW)),
                form.text(AuditFields.NAME),
                born.when().map(EventTime::day),
                form.text(AuditFields.NUMBER)),
        form,
        form.is("do", "another") ? AuditUrls.of(view).newSubject() : AuditUrls.of(view).base(),
        removes ? FlashMessage.AUDIT_SUBJECT_REMOVED : FlashMessage.AUDIT_SUBJECT,
        (status, reasons) -> showSubject(status, view, subject, form, onFields("", reasons), null));
  }

  private Response showSubject(
      int status,
      AuditView view,
      String subject,
      FormData form,
      List<FieldError> errors,
      @Nullable String done) {
    if (!view.audit().rules().hasSubjects()) {
      throw new NotFoundException();
    }
    return PageResponses.show(
        status,
        "audit/subject.vm",
        frame(view, "Subject of the audit", errors, done),
        AuditSubjectPage.of(view, subject, form, errors));
  }

  private AuditView openAsLead() {
    return Optional.of(open()).filter(AuditView::lead).orElseThrow(NotFoundException::new);
  }

  /** Shows the concerns, and the form for a new one with {@code about} selected. */
  @GET
  @Path("concerns")
  public Response concerns(
      @QueryParam("about") @DefaultValue("") String about,
      @QueryParam("done") @Nullable String done) {
    MultivaluedMap<String, String> selected = new MultivaluedHashMap<>();
    selected.putSingle(AuditConcernsPage.ABOUT, about);
    return showConcerns(200, open(), new FormData(selected), List.of(), done);
  }

  /** Raises a concern, or updates the one in the {@code concern} field. */
  @POST
  @Path("concerns")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response saveConcern(FormData form) {
    AuditView view = open();
    Optional<Long> sequence =
        Optional.of(form.text(AuditConcernsPage.CONCERN))
            .filter(text -> text.matches("[0-9]{1,9}"))
            .map(Long::valueOf);
    String prefix = sequence.map(AuditConcernsPage::prefix).orElse("");
    DateInput shared = DateInput.read(prefix + AuditFields.SHARED_ON, form);
    String[] about = form.text(AuditConcernsPage.ABOUT).split("/", 2);
    List<FieldError> errors = new ArrayList<>();
    if (sequence.isEmpty() && about.length < 2) {
      errors.add(FieldError.input(AuditConcernsPage.ABOUT, "Select who the concern is about"));
    }
    shared
        .errors()
        .ifPresent(
            error ->
                errors.add(
                    FieldError.input(prefix + AuditFields.SHARED_ON, "The date shared " + error)));
    if (!errors.isEmpty()) {
      return showConcerns(REFUSED, view, form, errors, null);
    }
    String with = form.text(prefix + AuditFields.SHARED_WITH);
    Optional<LocalDate> on = shared.when().map(EventTime::day);
    return execute(
        view,
        sequence.isPresent()
            ? new AuditCommand.UpdateAuditConcern(
                sequence.get(), with, on, form.text(prefix + AuditFields.ACTION))
            : new AuditCommand.RaiseAuditConcern(
                about[0], about[1], form.text(AuditFields.CONCERN), with, on),
        form,
        AuditUrls.of(view).concerns(),
        sequence.isPresent() ? FlashMessage.RECORDED : FlashMessage.AUDIT_CONCERN,
        (status, reasons) -> showConcerns(status, view, form, onFields(prefix, reasons), null));
  }

  private Response showConcerns(
      int status, AuditView view, FormData form, List<FieldError> errors, @Nullable String done) {
    return PageResponses.show(
        status,
        "audit/concerns.vm",
        frame(view, "Urgent concerns", errors, done),
        AuditConcernsPage.of(view, form, errors));
  }
}
