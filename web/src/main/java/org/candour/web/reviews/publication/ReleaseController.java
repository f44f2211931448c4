package org.candour.web.reviews.publication;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.rule.Reason;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Handles preparing, confirming, publishing and withdrawing what one step publishes. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/publication/{step}")
@Controller
@RequestScoped
public class ReleaseController extends AbstractController {
  private static final String REASON = "reason";

  /** The engine's fields that have a control of the same name. */
  private static final Set<String> CONTROLS =
      Set.of(
          "answer",
          "checker",
          "looked",
          "hosted",
          "urgent",
          "themes",
          "why",
          REASON,
          PublicationEvent.TITLE,
          PublicationEvent.SUMMARY,
          PublicationEvent.REVIEWER,
          PublicationEvent.OTHER_NAMES,
          PublicationEvent.EDITION_NOTE);

  @Inject PublicationService publications;
  @Inject EmailAvailability email;

  @PathParam("review")
  String review = "";

  @PathParam("step")
  String step = "";

  @GET
  public Response form() {
    PublicationView view = view();
    ReleaseView release = release(view);
    return release.canManage() && !release.isRuledOut()
        ? prepareForm(200, view, PrepareReleasePage.initial(view.caseView(), release), List.of())
        : PageResponses.redirectTo(PublicationUrls.tab(view.caseView()));
  }

  /** Runs the command that the {@code do} field names. */
  @POST
  @Heavy
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData form) {
    long draft = form.text("draft").matches("[0-9]{1,9}") ? Long.parseLong(form.text("draft")) : 0;
    return switch (form.text("do")) {
      case "prepare" ->
          execute(
              PrepareReleasePage.command(review, step, form),
              form,
              FlashMessage.RELEASE_PREPARED,
              (status, errors) -> prepareForm(status, view(), form, errors));
      case "submit" ->
          onTab(
              new PublicationCommand.SubmitRelease(
                  review,
                  step,
                  draft,
                  form.person("checker"),
                  form.text(REASON),
                  form.is("looked", "yes")),
              form,
              FlashMessage.RELEASE_SUBMITTED);
      case "confirm" ->
          onTab(
              new PublicationCommand.ConfirmRelease(review, step, draft),
              form,
              FlashMessage.RELEASE_CONFIRMED);
      case "return" ->
          onTab(
              new PublicationCommand.ReturnRelease(review, step, draft, form.text(REASON)),
              form,
              FlashMessage.RELEASE_RETURNED);
      case "publish" -> publish(draft, form);
      case "keep" ->
          onTab(new PublicationCommand.KeepRelease(review, step), form, FlashMessage.RELEASE_KEPT);
      default -> throw new BadRequestException();
    };
  }

  private Response publish(long draft, FormData form) {
    PublicationView view = view();
    FormAnswers answers =
        FormAnswers.allowingDepartures(
            release(view).questions(view.caseView().assessment().facts()), form);
    if (!answers.errors().isEmpty()) {
      return tab(422, form, answers.errors());
    }
    boolean hosted = form.is("hosted", "yes");
    return onTab(
        new PublicationCommand.PublishRelease(
            review, step, draft, hosted, form.text("address"), answers.values()),
        form,
        release(view).rules().toEveryAgency()
            ? email.isEnabled(view.caseView().caller())
                ? FlashMessage.AGENCIES_NOTIFIED
                : FlashMessage.AGENCIES_NOT_EMAILED
            : hosted ? FlashMessage.RELEASE_PUBLISHED : FlashMessage.RELEASE_RECORDED);
  }

  @GET
  @Path("withdraw")
  public Response withdrawal() {
    PublicationView view = view();
    ReleaseView release = release(view);
    return release.canManage() && release.status().live().isPresent()
        ? withdrawForm(200, view, FormData.empty(), List.of())
        : PageResponses.redirectTo(PublicationUrls.tab(view.caseView()));
  }

  /** Not marked as heavy, so that a busy service never turns a withdrawal away. */
  @POST
  @Path("withdraw")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response withdraw(FormData form) {
    PublicationView view = view();
    if (form.text("urgent").isEmpty()) {
      return withdrawForm(
          422, view, form, List.of(FieldError.input("urgent", "Select whether it is urgent")));
    }
    boolean elsewhere =
        release(view).published().filter(row -> !row.address().isEmpty()).isPresent();
    return execute(
        new PublicationCommand.WithdrawRelease(
            review, step, form.is("urgent", "yes"), form.text(REASON)),
        form,
        release(view).rules().toEveryAgency()
            ? FlashMessage.RECORDED
            : elsewhere ? FlashMessage.RELEASE_WITHDRAWN_HERE : FlashMessage.RELEASE_WITHDRAWN,
        (status, errors) -> withdrawForm(status, view, form, errors));
  }

  private Response onTab(PublicationCommand command, FormData form, FlashMessage done) {
    return execute(command, form, done, (status, errors) -> tab(status, form, errors));
  }

  private Response execute(
      PublicationCommand command,
      FormData form,
      FlashMessage done,
      BiFunction<Integer, List<FieldError>, Response> again) {
    List<FieldError> invalid = CommandOptionFields.validate(form);
    if (!invalid.isEmpty()) {
      return again.apply(422, invalid);
    }
    return OutcomePage.of(
        publications.execute(user(), reference, command, CommandOptionFields.options(form)),
        view -> PageResponses.redirectTo(PublicationUrls.tab(view.caseView()), done),
        (status, reasons) ->
            again.apply(status, reasons.stream().map(reason -> error(reason, form)).toList()));
  }

  private static FieldError error(Reason reason, FormData form) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason,
        switch (field) {
          case PublicationEvent.MATCH_REASON -> REASON;
          case PublicationEvent.ADDRESS -> "address";
          case "files" -> form.is("do", "prepare") ? field : "";
          default -> CONTROLS.contains(field) ? field : "";
        });
  }

  private Response tab(int status, FormData form, List<FieldError> errors) {
    PublicationView view = publications.view(user(), reference).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "publication/publication.vm",
        CaseHeader.subpage(view.caseView(), "Publication").failing(true),
        PublicationPage.of(view, Optional.of(new ReviewStepKey(review, step)), form, errors));
  }

  private Response prepareForm(
      int status, PublicationView view, FormData form, List<FieldError> errors) {
    PrepareReleasePage page = PrepareReleasePage.of(view, release(view), form, errors);
    return PageResponses.show(
        status,
        "publication/prepare.vm",
        CaseHeader.subpage(view.caseView(), page.heading()).failing(!errors.isEmpty()),
        page);
  }

  private Response withdrawForm(
      int status, PublicationView view, FormData form, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "publication/withdraw.vm",
        CaseHeader.subpage(view.caseView(), "Withdraw the publication").failing(!errors.isEmpty()),
        WithdrawReleasePage.of(view, release(view), form, errors));
  }

  private PublicationView view() {
    return publications.viewWithoutSearch(user(), reference).orElseThrow(NotFoundException::new);
  }

  private ReleaseView release(PublicationView view) {
    return view.release(review, step).orElseThrow(NotFoundException::new);
  }
}
