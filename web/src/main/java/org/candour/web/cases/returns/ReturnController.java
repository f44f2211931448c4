package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.meetings.files.FilesView;
import org.candour.application.work.home.HomeService;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.validation.Journal;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.cases.family.PeopleConcerned;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.common.savedforms.FormDrafts;
import org.candour.web.common.savedforms.UnsentDrafts;

/**
 * The page of an agency's return, which several users can save as a draft, and which can then be
 * sent or withdrawn.
 */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return")
public class ReturnController extends AbstractTaskController {
  private static final FieldError UNSEEN_CHANGES =
      FieldError.input(
          "",
          "This return was changed in another tab or by someone else. Both sets of changes are shown below. Check them, then send it again");
  private static final String NIL = "nil";

  @Inject AccessService accessService;
  @Inject ReturnService returnService;
  @Inject HomeService homeService;
  @Inject AttachmentService attachments;
  @Inject FormDrafts drafts;

  /** The page of a long chronology that has been sent. */
  @QueryParam("page")
  @DefaultValue("1")
  int chronologyPage = 1;

  /**
   * Redirects to the return of the caller's agency, or to the case if they represent none. Emails
   * link here.
   */
  @GET
  public Response ownReturn() {
    TenantUser user = user();
    require(accessService.hasAccess(user, reference));
    String address = Urls.of("p", partnership, "cases", reference);
    return PageResponses.redirectTo(
        returnService
            .agency(user, reference, review, step)
            .map(
                agency ->
                    address + Urls.of("reviews", review, "steps", step) + Urls.of("return", agency))
            .orElse(address));
  }

  /** Shows the return, or with {@code nil} the confirmation of that nil return. */
  @GET
  @Path("{agency}")
  public Response form() {
    ReturnView view = open(agency);
    if (isAuditForm(view)) {
      return PageResponses.redirectTo(CaseHeader.url(view.inCase().caller(), reference) + "/audit");
    }
    FormData query = new FormData(query());
    Optional<Option> nilReturn = new ReturnForm(view, FormData.empty()).nilReturn(query.text(NIL));
    if (nilReturn.isPresent() && view.sent().isEmpty()) {
      return FormFlow.of(form -> nilPage(view, nilReturn.get())).show();
    }
    return FormFlow.of(form -> page(view, form))
        .lastSaved(view.saved().stream().map(ReturnView.Saved::at).max(Comparator.naturalOrder()))
        .show();
  }

  private boolean isAuditForm(ReturnView view) {
    return view.inCase()
        .assessment()
        .matter()
        .flatMap(matter -> matter.type().audit())
        .filter(audit -> audit.returns().equals(step))
        .isPresent();
  }

  /**
   * Saves, sends or withdraws the return, handles its approval, or continues to the files or
   * chronology, according to the {@code do} field.
   */
  @POST
  @Path("{agency}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(FormData data) {
    ReturnView view = open(agency);
    ReturnForm form = new ReturnForm(view, data);
    if (!data.text(NIL).isEmpty()) {
      return save(form, () -> confirmNilReturn(view, data.text(NIL)));
    }
    return switch (data.text("do")) {
      case "answer" -> sendNilReturn(form);
      case "take-back" ->
          execute(
              form,
              new ReturnCommand.WithdrawReturn(review, step, agency),
              FlashMessage.RETURN_TAKEN_BACK);
      case "send", ReturnForm.SEND_INCOMPLETE -> ifAnswersValid(form, () -> send(form));
      case "chronology" ->
          save(form, () -> PageResponses.redirectTo(ReturnPage.url(view) + ChronologyPage.PATH));
      case "files" -> save(form, () -> PageResponses.redirectTo(ReturnPage.filesUrl(view)));
      case "restrict" ->
          save(
              form,
              () ->
                  PageResponses.redirectTo(
                      ReturnUrls.of(view.inCase(), view.agencyReturn()) + "/restrict"));
      case "ask" -> saveAndRequestApproval(form);
      case "hand-back" -> execute(form, form.sendBack(), FlashMessage.HANDED_BACK);
      default ->
          save(
              form,
              () -> PageResponses.redirectTo(ReturnPage.url(view), FlashMessage.RETURN_SAVED));
    };
  }

  private Response sendNilReturn(ReturnForm form) {
    String option = form.formData().text(ReturnForm.OPTION);
    return form.formData().is("confirm", "yes")
        ? execute(form, form.answer(Optional.of(option), Map.of()), FlashMessage.RETURN_SENT)
        : confirmNilReturn(form.view(), option);
  }

  private static Response confirmNilReturn(ReturnView view, String option) {
    return PageResponses.redirectTo(ReturnPage.url(view) + "?" + NIL + "=" + Urls.encode(option));
  }

  /** Saves any changes to the draft, and continues only if that succeeds. */
  private Response save(ReturnForm form, Supplier<Response> next) {
    return ifAnswersValid(
        form, () -> form.save().map(command -> execute(form, command, next)).orElseGet(next));
  }

  private Response ifAnswersValid(ReturnForm form, Supplier<Response> next) {
    if (!form.concurrentEdits().isEmpty()) {
      return flow(form).conflict(form.formData(), form.errors());
    }
    return flow(form).check(data -> form.errors()).ifValid(form.formData(), next);
  }

  private Response saveAndRequestApproval(ReturnForm form) {
    Optional<FieldError> missingOption = form.missingOption();
    if (missingOption.isPresent()) {
      return flow(form).reject(form.formData(), List.of(missingOption.get()));
    }
    return flow(form)
        .controls(ReturnForm.MANAGER)
        .check(unsent(form.view())::check)
        .ifValid(form.formData(), () -> save(form, () -> requestApproval(reload(form))));
  }

  private Response requestApproval(ReturnForm saved) {
    return execute(saved, saved.requestApproval(), FlashMessage.ASKED_TO_AGREE);
  }

  private Response send(ReturnForm form) {
    FormData data = form.formData();
    if (!form.hasSeenLatest()) {
      return flow(form).conflict(data, List.of(UNSEEN_CHANGES));
    }
    Optional<FieldError> missingOption = form.missingOption();
    if (missingOption.isPresent()) {
      return flow(form).reject(data, List.of(missingOption.get()));
    }
    List<FieldError> leftBehind = unsent(form.view()).check(data);
    if (!leftBehind.isEmpty()) {
      return flow(form).reject(data, leftBehind);
    }
    boolean warnsOfBlanks =
        data.is("do", "send")
            && !form.blankExpectedQuestions().isEmpty()
            && !form.willBeRefusedAsEmpty(files(form.view()));
    if (warnsOfBlanks) {
      return flow(form).show(data);
    }
    return execute(
        form,
        form.send(),
        form.view().isReturn() ? FlashMessage.RETURN_SENT : FlashMessage.REPLY_SENT);
  }

  private Response execute(ReturnForm form, ReturnCommand command, FlashMessage message) {
    return thenNextTask(
        () ->
            execute(
                form,
                command,
                () -> PageResponses.redirectTo(ReturnPage.url(form.view()), message)));
  }

  private Response execute(ReturnForm form, ReturnCommand command, Supplier<Response> next) {
    TenantUser user = form.view().inCase().caller().user();
    return flow(form)
        .reloading(() -> flow(reload(form)))
        .refusals(reasons -> explain(form, reasons))
        .submit(
            form.formData(),
            options -> returnService.execute(user, reference, command, options),
            locator -> next.get());
  }

  /** After a write conflict, says which answers a colleague changed if it can. */
  private List<FieldError> explain(ReturnForm form, List<Reason> reasons) {
    boolean stale = reasons.stream().anyMatch(reason -> reason.kind() == Reason.Kind.STALE);
    List<FieldError> edits = stale ? reload(form).concurrentEdits() : List.of();
    return edits.isEmpty() ? reasons.stream().map(form::toError).toList() : edits;
  }

  private ReturnView open(String agency) {
    return returnService
        .view(user(), new ReturnLocator(reference, review, step, agency))
        .orElseThrow(() -> MissingReturn.in(caseService.view(user(), reference)));
  }

  private ReturnForm reload(ReturnForm form) {
    return new ReturnForm(open(form.view().locator().agency()), form.formData());
  }

  private FormFlow flow(ReturnForm form) {
    return FormFlow.of(shown -> page(form.view(), shown));
  }

  private FormPage page(ReturnView view, FormView form) {
    String title = view.isReturn() ? "Your return" : view.duty().taskName();
    return new FormPage(
        "returns/return.vm",
        layout(view, title),
        ReturnPage.of(
            view, files(view), unsent(view), form.data(), form.errors(), now(), chronologyPage));
  }

  private FormPage nilPage(ReturnView view, Option option) {
    return new FormPage(
        "returns/nil.vm",
        layout(view, "Send a nil return?"),
        NilReturnPage.of(view, option, files(view), unsent(view)));
  }

  private Page layout(ReturnView view, String title) {
    return CaseHeader.forSoleRequest(
        CaseHeader.subpage(view.inCase(), title), view.inCase(), homeService);
  }

  private UnsentDrafts unsent(ReturnView view) {
    return drafts.below(view.inCase().caller().user(), ReturnPage.url(view));
  }

  private List<FileView> files(ReturnView view) {
    FilesView all =
        found(
            attachments.list(
                view.inCase().caller().user(), new AttachmentTarget.InCase(reference)));
    Set<Long> ofReplies = AgencyQuestion.replyFilesIn(Journal.of(view.inCase().history()));
    return all.files().stream()
        .filter(file -> !ofReplies.contains(file.sequence()))
        .filter(file -> file.of().equals(Optional.of(new ReviewStepKey(review, step))))
        .filter(file -> file.agency().equals(Optional.of(view.locator().agency())))
        .toList();
  }

  /**
   * View model of the page that confirms a nil return.
   *
   * @param subject the name and date of birth of the person that the request is about
   * @param options the types of nil return
   * @param hasDraft whether anything has been saved or typed, which will not be sent
   * @param files the names of the attached files, which will be sent
   */
  public record NilReturnPage(
      String subject,
      List<PeopleConcerned.Person> family,
      String agency,
      List<Question.Pick> options,
      boolean hasDraft,
      List<String> files,
      String action) {

    static NilReturnPage of(
        ReturnView view, Option option, List<FileView> files, UnsentDrafts unsent) {
      return new NilReturnPage(
          view.inCase().family().describeSubjects(),
          PeopleConcerned.of(view.inCase()).everyone().stream()
              .filter(person -> !person.member().subject())
              .toList(),
          view.agencyName(),
          view.agencyReturn().nilResponses().stream()
              .map(nil -> new Question.Pick(nil.id(), nil.label(), nil.equals(option)))
              .toList(),
          !view.answers().isEmpty() || !unsent.pages().isEmpty(),
          files.stream().map(FileView::name).toList(),
          ReturnPage.url(view));
    }
  }
}
