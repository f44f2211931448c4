package org.candour.web.assurance.audit;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import org.candour.application.assurance.audit.AuditService;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.work.home.HomeService;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.audit.AuditFields;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The pages on which an audit is set up and its results are read. */
@Path("p/{partnership}/cases/{reference}/audit")
public class AuditController extends AbstractPageController {
  private static final String SELECT_SUBJECT = "Select who the concern is about";
  private static final Control<String> ABOUT =
      Control.text("about")
          .check(about -> about.contains("/"), SELECT_SUBJECT)
          .required(SELECT_SUBJECT);

  @Inject AuditService auditService;
  @Inject HomeService homeService;
  @Inject MatterService matterService;

  @GET
  public Response show(@QueryParam("grade") @DefaultValue("") String grade) {
    AuditView view = open();
    return PageResponses.show(
        view.caseView().isLimited() ? "audit/request.vm" : "audit/audit.vm",
        layout(view, view.caseView().title() + ": audit"),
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
        layout(view, view.caseView().title() + ": answers"),
        AuditAnswersPage.of(view, question));
  }

  @GET
  @Path("questions")
  public Response questions() {
    AuditView view = openAsLead();
    return view.audit().isSent()
        ? PageResponses.redirectTo(AuditUrls.of(view).base())
        : questionsFlow(view).show();
  }

  /** Saves the questions, or copies those of the audit in the {@code from} field. */
  @POST
  @Path("questions")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response saveQuestions(FormData sent) {
    AuditView view = openAsLead();
    AuditUrls urls = AuditUrls.of(view);
    FormData data = sent.is("do", "copy") ? AuditQuestionsPage.withStored(view, sent) : sent;
    return questionsFlow(view)
        .save(
            data,
            (merged, options) -> execute(AuditQuestionsPage.command(view, merged), options),
            data.is("do", "save") ? urls.base() : urls.questions(),
            FlashMessage.AUDIT_QUESTIONS);
  }

  private FormFlow questionsFlow(AuditView view) {
    return FormFlow.of(
            "audit/questions.vm",
            layout(view, "Audit questions"),
            form -> AuditQuestionsPage.of(view, otherAudits(view)))
        .editing(AuditQuestionsPage.withStored(view, FormData.empty()))
        .controls(AuditQuestionsPage.controls(view));
  }

  /** Returns the audits of the same scope, whose questions can be copied. */
  private List<Option> otherAudits(AuditView view) {
    List<ReviewType> types =
        matterService.registers(user()).stream()
            .map(MatterService.Summary::type)
            .filter(
                type ->
                    type.audit()
                        .filter(rules -> rules.scope() == view.audit().rules().scope())
                        .isPresent())
            .toList();
    return types.stream()
        .flatMap(type -> matterService.register(user(), type.id()).stream())
        .flatMap(register -> register.matters().stream())
        .filter(matter -> !matter.reference().equals(reference))
        .map(
            matter ->
                new Option(matter.reference(), matter.title() + " (" + matter.reference() + ")"))
        .toList();
  }

  @GET
  @Path("subjects/{subject}")
  public Response subject(@PathParam("subject") String subject) {
    AuditView view = openAsLead();
    require(subject.equals(AuditUrls.NEW) || view.audit().topic(subject).isPresent());
    return subjectFlow(view, subject).show();
  }

  @POST
  @Path("subjects/{subject}")
  public Response saveSubject(@PathParam("subject") String subject, FormData data) {
    AuditView view = openAsLead();
    AuditUrls urls = AuditUrls.of(view);
    return subjectFlow(view, subject)
        .save(
            data,
            (merged, options) -> execute(AuditSubjectPage.command(subject, merged), options),
            data.is("do", "another") ? urls.newSubject() : urls.base(),
            data.is("do", "remove")
                ? FlashMessage.AUDIT_SUBJECT_REMOVED
                : FlashMessage.AUDIT_SUBJECT);
  }

  private FormFlow subjectFlow(AuditView view, String subject) {
    require(view.audit().rules().hasSubjects());
    return FormFlow.of(
            "audit/subject.vm",
            layout(view, "Subject of the audit"),
            form -> AuditSubjectPage.of(view, subject, form))
        .editing(
            view.audit().topic(subject).map(AuditSubjectPage::prefill).orElseGet(FormData::empty))
        .controls(AuditSubjectPage.CONTROLS);
  }

  /** Shows the concerns, and the form for a new one with {@code about} selected. */
  @GET
  @Path("concerns")
  public Response concerns(@QueryParam("about") @DefaultValue("") String about) {
    return concernsFlow(open(), "").show(FormData.empty().with(ABOUT.name(), about));
  }

  /** Raises a concern, or updates the one in the {@code concern} field. */
  @POST
  @Path("concerns")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response saveConcern(FormData data) {
    AuditView view = open();
    String sequence = data.text("concern");
    return sequence.matches("[0-9]{1,9}")
        ? updateConcern(view, Long.parseLong(sequence), data)
        : raiseConcern(view, data);
  }

  private Response raiseConcern(AuditView view, FormData data) {
    return concernsFlow(view, "")
        .controls(ABOUT, sharedOn(""))
        .submit(
            data,
            options -> execute(newConcern(data), options),
            AuditUrls.of(view).concerns(),
            FlashMessage.AUDIT_CONCERN);
  }

  private static AuditCommand newConcern(FormData data) {
    String[] agencyAndSubject = ABOUT.get(data).split("/", 2);
    return new AuditCommand.RaiseAuditConcern(
        agencyAndSubject[0],
        agencyAndSubject[1],
        data.text(AuditFields.CONCERN),
        data.text(AuditFields.SHARED_WITH),
        sharedOn("").find(data));
  }

  private Response updateConcern(AuditView view, long sequence, FormData data) {
    String prefix = AuditConcernsPage.prefix(sequence);
    AuditCommand command =
        new AuditCommand.UpdateAuditConcern(
            sequence,
            data.text(prefix + AuditFields.SHARED_WITH),
            sharedOn(prefix).find(data),
            data.text(prefix + AuditFields.ACTION));
    return concernsFlow(view, prefix)
        .controls(sharedOn(prefix))
        .submit(
            data,
            options -> execute(command, options),
            AuditUrls.of(view).concerns(),
            FlashMessage.RECORDED);
  }

  private static Control<LocalDate> sharedOn(String prefix) {
    return Control.date(prefix + AuditFields.SHARED_ON, "The date shared");
  }

  /** Starts the flow of the form whose field names have this prefix. */
  private FormFlow concernsFlow(AuditView view, String prefix) {
    FormFlow flow =
        FormFlow.of(
            form ->
                new FormPage(
                    "audit/concerns.vm",
                    layout(view, "Urgent concerns"),
                    AuditConcernsPage.of(view, form)));
    AuditFields.ALL.forEach(field -> flow.refusalAt(field.id(), prefix + field.id()));
    return flow;
  }

  private AuditView open() {
    return found(auditService.view(user(), reference));
  }

  private AuditView openAsLead() {
    AuditView view = open();
    require(view.lead());
    return view;
  }

  private Outcome<AuditView> execute(AuditCommand command, CommandOptions options) {
    return auditService.execute(user(), reference, command, options);
  }

  private Page layout(AuditView view, String title) {
    return CaseHeader.forSoleRequest(
        CaseHeader.subpage(view.caseView(), title), view.caseView(), homeService);
  }
}
