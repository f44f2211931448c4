package org.candour.web.cases.returns;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.FilesView;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.home.HomeService;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/**
 * The page of an agency's return, which several users can save as a draft, and which can then be
 * sent or withdrawn.
 */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/return")
@Controller
@RequestScoped
public class ReturnController extends AbstractController {
  private static final int CONFLICT = 409;
  private static final int REFUSED = 422;
  private static final String NIL = "nil";

  @Inject AccessService accessService;
  @Inject ReturnService returnService;
  @Inject HomeService homeService;
  @Inject AttachmentService attachments;

  @PathParam("review")
  String review = "";

  @PathParam("step")
  String step = "";

  /**
   * Redirects to the return of the caller's agency, or to the case if they represent none. Emails
   * link here.
   */
  @GET
  public Response theirs() {
    TenantUser user = user();
    if (!accessService.hasAccess(user, reference)) {
      throw new NotFoundException();
    }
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
  public Response form(
      @PathParam("agency") String agency,
      @QueryParam("done") @Nullable String done,
      @Context UriInfo uri) {
    TenantUser user = user();
    ReturnView view = open(user, agency);
    if (view.inCase()
        .assessment()
        .matter()
        .flatMap(matter -> matter.type().audit())
        .filter(audit -> audit.returns().equals(step))
        .isPresent()) {
      return PageResponses.redirectTo(CaseHeader.url(view.inCase().caller(), reference) + "/audit");
    }
    return new ReturnForm(view, FormData.empty())
        .nilReturn(new FormData(uri.getQueryParameters()).text(NIL))
        .filter(option -> view.sent().isEmpty())
        .map(
            option ->
                PageResponses.show(
                    "returns/nil.vm",
                    frame(user, view, "Send a nil return?"),
                    NilReturnPage.of(view, option, files(user, view.at()))))
        .orElseGet(() -> show(200, user, view, FormData.empty(), List.of(), done));
  }

  /**
   * Saves, sends or withdraws the return, handles its approval, or continues to the files or
   * chronology, according to the {@code do} field.
   */
  @POST
  @Path("{agency}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(@PathParam("agency") String agency, FormData formData) {
    TenantUser user = user();
    ReturnView view = open(user, agency);
    ReturnForm returnForm = new ReturnForm(view, formData);
    if (!formData.text(NIL).isEmpty()) {
      return saveAndRedirect(user, returnForm, confirmNilUrl(view, formData.text(NIL)));
    }
    return switch (formData.text("do")) {
      case "answer" -> sendNilReturn(user, returnForm);
      case "take-back" ->
          execute(
              user,
              returnForm,
              new ReturnCommand.TakeBackReturn(review, step, agency),
              FlashMessage.RETURN_TAKEN_BACK);
      case "send", ReturnForm.SEND_INCOMPLETE -> send(user, returnForm);
      case "chronology" ->
          saveAndRedirect(
              user, returnForm, ReturnPage.url(returnForm.view()) + ChronologyPage.PATH);
      case "files" -> saveAndRedirect(user, returnForm, ReturnPage.files(returnForm.view()));
      case "ask" -> requestApproval(user, returnForm);
      case "hand-back" ->
          execute(user, returnForm, returnForm.sendBack(), FlashMessage.HANDED_BACK);
      default -> save(user, returnForm);
    };
  }

  private Response sendNilReturn(TenantUser user, ReturnForm form) {
    String option = form.formData().text(ReturnForm.OPTION);
    return form.formData().is("confirm", "yes")
        ? execute(user, form, form.answer(Optional.of(option), Map.of()), FlashMessage.RETURN_SENT)
        : PageResponses.redirectTo(confirmNilUrl(form.view(), option));
  }

  private static String confirmNilUrl(ReturnView view, String option) {
    return ReturnPage.url(view) + "?" + NIL + "=" + Urls.encode(option);
  }

  private Response save(TenantUser user, ReturnForm form) {
    if (!form.errors().isEmpty()) {
      int status = form.concurrentEdits().isEmpty() ? REFUSED : CONFLICT;
      return show(status, user, form.view(), form.formData(), form.errors(), null);
    }
    return form.save()
        .map(command -> execute(user, form, command, FlashMessage.RETURN_SAVED))
        .orElseGet(
            () -> PageResponses.redirectTo(ReturnPage.url(form.view()), FlashMessage.RETURN_SAVED));
  }

  /** Saves the form, then redirects to another page of the return. */
  private Response saveAndRedirect(TenantUser user, ReturnForm form, String address) {
    Response saved = save(user, form);
    return saved.getStatus() == Response.Status.SEE_OTHER.getStatusCode()
        ? PageResponses.redirectTo(address)
        : saved;
  }

  /** Saves the form, then asks a manager to approve the whole return. */
  private Response requestApproval(TenantUser user, ReturnForm form) {
    if (form.option().isEmpty() && !form.options().isEmpty()) {
      FieldError choose = noOption(form);
      return show(REFUSED, user, form.view(), form.formData(), List.of(choose), null);
    }
    if (form.requestApproval().isEmpty()) {
      FieldError choose =
          FieldError.input(ReturnForm.MANAGER, "Select the manager who will approve it");
      return show(REFUSED, user, form.view(), form.formData(), List.of(choose), null);
    }
    Response saved = save(user, form);
    if (saved.getStatus() != Response.Status.SEE_OTHER.getStatusCode()) {
      return saved;
    }
    ReturnForm now = new ReturnForm(open(user, form.view().at().agency()), form.formData());
    return execute(user, now, now.requestApproval().orElseThrow(), FlashMessage.ASKED_TO_AGREE);
  }

  private Response send(TenantUser user, ReturnForm form) {
    if (!form.errors().isEmpty()) {
      return save(user, form);
    }
    if (!form.hasSeenLatest()) {
      FieldError unseen =
          FieldError.input(
              "",
              "A colleague changed this return while you had it open. Their changes and yours are shown below. Check them, then send it again");
      return show(CONFLICT, user, form.view(), form.formData(), List.of(unseen), null);
    }
    if (form.option().isEmpty() && !form.options().isEmpty()) {
      FieldError choose = noOption(form);
      return show(REFUSED, user, form.view(), form.formData(), List.of(choose), null);
    }
    if (form.formData().is("do", "send")
        && !form.blankExpectedQuestions().isEmpty()
        && !form.willBeRefusedAsEmpty(files(user, form.view().at()))) {
      return show(200, user, form.view(), form.formData(), List.of(), null);
    }
    return execute(
        user,
        form,
        form.send(),
        form.view().isReturn() ? FlashMessage.RETURN_SENT : FlashMessage.REPLY_SENT);
  }

  private static FieldError noOption(ReturnForm form) {
    return FieldError.input(
        ReturnForm.OPTION,
        form.view().isReturn() ? "Select the type of return" : "Select your reply");
  }

  /** An agency contact whose only request this is gets no menu. */
  private Page frame(TenantUser user, ReturnView view, String title) {
    Page frame = CaseHeader.subpage(view.inCase(), title);
    return frame.agencyContact() && homeService.soleRequest(user).equals(Optional.of(reference))
        ? frame.withoutNavigation()
        : frame;
  }

  private Response execute(
      TenantUser user, ReturnForm form, ReturnCommand command, FlashMessage message) {
    CommandOptions options = CommandOptionFields.options(form.formData());
    return OutcomePage.of(
        returnService.execute(user, reference, command, options),
        now -> PageResponses.redirectTo(ReturnPage.url(form.view()), message),
        (status, reasons) -> {
          ReturnForm now = new ReturnForm(open(user, command.agency()), form.formData());
          List<FieldError> errors =
              status == CONFLICT && !now.concurrentEdits().isEmpty()
                  ? now.concurrentEdits()
                  : reasons.stream().map(now::errors).toList();
          return show(status, user, now.view(), now.formData(), errors, null);
        });
  }

  private ReturnView open(TenantUser user, String agency) {
    return returnService
        .view(user, new ReturnLocator(reference, review, step, agency))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      TenantUser user,
      ReturnView view,
      FormData formData,
      List<FieldError> errors,
      @Nullable String done) {
    return PageResponses.show(
        status,
        "returns/return.vm",
        frame(user, view, view.isReturn() ? "Your return" : view.duty().taskName())
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        ReturnPage.of(view, files(user, view.at()), formData, errors, now()));
  }

  private List<FileView> files(TenantUser user, ReturnLocator locator) {
    FilesView all =
        attachments
            .list(user, new AttachmentTarget.InCase(reference))
            .orElseThrow(NotFoundException::new);
    return all.files().stream()
        .filter(
            file ->
                file.of().equals(Optional.of(new ReviewStepKey(locator.review(), locator.step()))))
        .filter(file -> file.agency().equals(Optional.of(locator.agency())))
        .toList();
  }
}
