package org.candour.web.reviews.publication;

import static org.candour.web.common.form.QuestionControls.numberOrZero;

import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.LondonTime;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Handles preparing, confirming, publishing and withdrawing what one step publishes. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/publication/{step}")
public class ReleaseController extends AbstractTaskController {
  private static final Control<String> REASON = Control.text("reason");
  private static final Control<String> CHECKER = Control.text("checker");
  private static final Control<Boolean> LOOKED = Control.checkbox("looked");
  private static final Control<Boolean> HOSTED = Control.text("hosted").map("yes"::equals);
  private static final Control<String> ADDRESS = Control.text("address");
  private static final Control<Boolean> URGENT =
      Control.text("urgent").required("Select whether it is urgent").map("yes"::equals);

  @Inject PublicationService publications;
  @Inject EmailAvailability email;

  @GET
  public Response form() {
    PublicationView view = view();
    ReleaseView release = release(view);
    if (!release.canPrepare()) {
      return PageResponses.redirectTo(PublicationUrls.page(view.caseView(), release(view)));
    }
    return PrepareReleaseForm.flow(() -> preparePage(view, release))
        .editing(PrepareReleaseForm.initial(view.caseView(), release))
        .show();
  }

  /** Runs the command that the {@code do} field names. */
  @POST
  @Heavy
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    long draft = numberOrZero(data.text("draft"));
    String reason = REASON.find(data).orElse("");
    return switch (data.text("do")) {
      case "prepare" -> prepare(data);
      case "submit" ->
          submit(
              pageFlow(),
              data,
              new PublicationCommand.SubmitRelease(
                  review,
                  step,
                  draft,
                  data.person(CHECKER.name()),
                  reason,
                  LOOKED.find(data).isPresent()),
              FlashMessage.RELEASE_SUBMITTED);
      case "confirm" ->
          submit(
              pageFlow(),
              data,
              new PublicationCommand.ConfirmRelease(review, step, draft),
              FlashMessage.RELEASE_CONFIRMED);
      case "return" ->
          submit(
              pageFlow(),
              data,
              new PublicationCommand.ReturnRelease(review, step, draft, reason),
              FlashMessage.RELEASE_RETURNED);
      case "publish" -> publish(draft, data);
      case "keep" ->
          submit(
              pageFlow(),
              data,
              new PublicationCommand.KeepRelease(review, step),
              FlashMessage.RELEASE_KEPT);
      default -> throw new BadRequestException();
    };
  }

  private Response prepare(FormData sent) {
    PublicationView view = view();
    FormFlow flow =
        PrepareReleaseForm.flow(this::currentPreparePage)
            .editing(PrepareReleaseForm.initial(view.caseView(), release(view)));
    return flow.merge(
        sent,
        data ->
            submit(
                flow,
                data,
                PrepareReleaseForm.command(review, step, data),
                FlashMessage.RELEASE_PREPARED));
  }

  private FormPage currentPreparePage() {
    PublicationView view = view();
    return preparePage(view, release(view));
  }

  private static FormPage preparePage(PublicationView view, ReleaseView release) {
    PrepareReleasePage page = PrepareReleasePage.of(view, release);
    return new FormPage(
        "publication/prepare.vm", CaseHeader.subpage(view.caseView(), page.heading()), page);
  }

  private Response publish(long draft, FormData data) {
    PublicationView view = view();
    FormFlow flow =
        pageFlow().version(view.caseView().tag()).acceptingPastEvent().refusalAt("why", "why");
    FormAnswers answers =
        FormAnswers.allowingDepartures(
            release(view).questions(view.caseView().assessment().facts()), data);
    if (!answers.errors().isEmpty()) {
      return flow.reject(data, answers.errors());
    }
    boolean hosted = HOSTED.find(data).orElse(false);
    PublicationCommand command =
        new PublicationCommand.PublishRelease(
            review, step, draft, hosted, ADDRESS.find(data).orElse(""), answers.values());
    return submit(flow, data, command, publishedMessage(view, hosted));
  }

  private FlashMessage publishedMessage(PublicationView view, boolean hosted) {
    if (release(view).rules().toEveryAgency()) {
      return email.isEnabled(view.caseView().caller())
          ? FlashMessage.AGENCIES_NOTIFIED
          : FlashMessage.AGENCIES_NOT_EMAILED;
    }
    return hosted ? FlashMessage.RELEASE_PUBLISHED : FlashMessage.RELEASE_RECORDED;
  }

  @GET
  @Path("withdraw")
  public Response withdrawal() {
    PublicationView view = view();
    return release(view).canWithdraw()
        ? withdrawalFlow(view).show()
        : PageResponses.redirectTo(PublicationUrls.page(view.caseView(), release(view)));
  }

  /** Not marked as heavy, so that a busy service never turns a withdrawal away. */
  @POST
  @Path("withdraw")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response withdraw(FormData data) {
    PublicationView view = view();
    PublicationCommand command =
        new PublicationCommand.WithdrawRelease(
            review, step, URGENT.find(data).orElse(false), REASON.find(data).orElse(""));
    return submit(withdrawalFlow(view), data, command, withdrawnMessage(release(view)));
  }

  private static FlashMessage withdrawnMessage(ReleaseView release) {
    if (release.rules().toEveryAgency()) {
      return FlashMessage.RECORDED;
    }
    boolean elsewhere = release.published().filter(row -> !row.address().isEmpty()).isPresent();
    return elsewhere ? FlashMessage.RELEASE_WITHDRAWN_HERE : FlashMessage.RELEASE_WITHDRAWN;
  }

  private FormFlow withdrawalFlow(PublicationView view) {
    return FormFlow.of(
            "publication/withdraw.vm",
            CaseHeader.subpage(view.caseView(), "Withdraw the publication"),
            form -> WithdrawReleasePage.of(view, release(view)))
        .controls(URGENT, REASON, CommandOptionFields.OVERRIDE_REASON);
  }

  /** Showing the page searches every file, so it is loaded only if the form fails. */
  private FormFlow pageFlow() {
    Optional<ReviewStepKey> key = Optional.of(new ReviewStepKey(review, step));
    return FormFlow.of(form -> PublicationController.page(searchedView(), key, form))
        .reloading(() -> PublicationController.flow(searchedView(), key))
        .controls(CHECKER, REASON, LOOKED, HOSTED)
        .refusalAt(PublicationEvent.MATCH_REASON, REASON.name())
        .refusalAt(PublicationEvent.ADDRESS, ADDRESS.name());
  }

  private Response submit(
      FormFlow flow, FormData data, PublicationCommand command, FlashMessage message) {
    return thenNextTask(
        () ->
            flow.submit(
                data,
                options -> publications.execute(user(), reference, command, options),
                view ->
                    PageResponses.redirectTo(
                        PublicationUrls.page(view.caseView(), release(view)), message)));
  }

  private PublicationView searchedView() {
    return found(publications.view(user(), reference));
  }

  private PublicationView view() {
    return found(publications.viewWithoutSearch(user(), reference));
  }

  private ReleaseView release(PublicationView view) {
    return found(view.release(review, step));
  }

  /**
   * View model of the form that takes a release down.
   *
   * @param staysUntil the earliest day for an ordinary removal; empty if that has passed
   * @param address its address on another website, where the service cannot remove it
   */
  public record WithdrawReleasePage(
      CaseHeader head,
      String action,
      String back,
      String title,
      String staysUntil,
      String address) {

    static WithdrawReleasePage of(PublicationView view, ReleaseView release) {
      CaseView caseView = view.caseView();
      return new WithdrawReleasePage(
          CaseHeader.of(caseView, "/report"),
          PublicationUrls.release(caseView, release) + "/withdraw",
          PublicationUrls.page(caseView),
          release.published().map(ReleaseRow::title).orElse(""),
          release
              .earliestRemoval()
              .filter(view.today()::isBefore)
              .map(LondonTime::format)
              .orElse(""),
          release.published().map(ReleaseRow::address).orElse(""));
    }
  }
}
