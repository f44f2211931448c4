package org.candour.web.cases.ending;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.cases.AgenciesToTell;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.DuplicateReferral;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.domain.form.Option;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.steps.OutstandingReturnsWarning;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Closes a case that was opened by mistake or passed on, or one of its reviews, after a preview.
 */
@Path("p/{partnership}/cases/{reference}/set-aside")
public class SetAsideController extends AbstractPageController {
  private static final String MISTAKE = "mistake";
  private static final String PASSED_ON = "passed-on";
  private static final Control<String> AREA =
      Control.text("area", "The name of the area", 200)
          .required("Enter the name of the other area")
          .onlyIf(SetAsideController::isPassedOn);
  private static final Control<String> THEIR_REFERENCE =
      Control.text("their-reference", "Their reference", 200)
          .onlyIf(SetAsideController::isPassedOn);
  private static final Control<LocalDate> AGREED =
      Control.date("agreed", "The date of agreement")
          .required("Enter the date of agreement")
          .onlyIf(SetAsideController::isPassedOn);
  private static final Control<String> INSTEAD =
      Control.text("instead", "The reference", 200).onlyIf(SetAsideController::isMistakenCase);
  private static final Control<String> REVIEW_REASON =
      Control.narrative("review-reason", "The reason")
          .required("Enter why the review is ending")
          .onlyIf(SetAsideController::isOneReview);
  private static final Control<String> REASON =
      Control.narrative("reason", "The reason")
          .required("Enter why the case was opened by mistake")
          .onlyIf(SetAsideController::isMistakenCase);

  /**
   * The form and its preview.
   *
   * @param notAnswered the agencies that the user must tell
   * @param emailed those that Candour will tell
   * @param endings the ways in which a single review can end
   */
  public record View(
      String caseTitle,
      String action,
      String back,
      boolean canPassOn,
      String agreed,
      List<String> notAnswered,
      List<String> emailed,
      List<Option> endings,
      boolean canJoin) {}

  @Inject EmailAvailability email;

  @GET
  public Response form() {
    return flow(openCase()).show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    CaseView view = openCase();
    return flow(view)
        .reloading(() -> flow(openCase()))
        .submit(data, onCase(() -> command(data)), CaseHeader.url(view), FlashMessage.RECORDED);
  }

  private static boolean isPassedOn(FormData data) {
    return data.is("cause", PASSED_ON);
  }

  /** Its cause is the review's id, a colon, and the id of any review that replaces it. */
  private static boolean isOneReview(FormData data) {
    return data.text("cause").contains(":");
  }

  private static boolean isMistakenCase(FormData data) {
    return data.is("cause", MISTAKE);
  }

  private static List<Option> endings(CaseView view) {
    List<ReviewStatus> reviews = view.assessment().reviews();
    List<Option> endings = new ArrayList<>();
    for (int at = 0; at < reviews.size(); at++) {
      ReviewStatus review = reviews.get(at);
      if (review.isSetAside()) {
        continue;
      }
      String name = "“" + ReviewName.of(review) + "”";
      if (at > 0) {
        endings.add(new Option(review.review() + ":", "Only " + name + " was opened by mistake"));
      }
      reviews.subList(at + 1, reviews.size()).stream()
          .filter(later -> !later.isSetAside() && review.ended().isEmpty())
          .forEach(
              later ->
                  endings.add(
                      new Option(
                          review.review() + ":" + later.review(),
                          name + " is replaced by “" + ReviewName.of(later) + "”")));
    }
    return endings;
  }

  static ReviewCommand command(FormData data) {
    if (isOneReview(data)) {
      String[] reviews = data.text("cause").split(":", 2);
      return new ReviewCommand.EndReviewEarly(
          reviews[0], Optional.of(reviews[1]).filter(id -> !id.isEmpty()), REVIEW_REASON.get(data));
    }
    if (isPassedOn(data)) {
      return new ReviewCommand.PassOn(AREA.get(data), THEIR_REFERENCE.find(data), AGREED.get(data));
    }
    return new ReviewCommand.VoidCase(INSTEAD.find(data), REASON.get(data));
  }

  private FormFlow flow(CaseView view) {
    return flow(
        view,
        () -> found(caseService.agenciesToTell(user(), reference, email.isEnabled(view.caller()))));
  }

  static FormFlow flow(CaseView view, Supplier<AgenciesToTell> ifMistaken) {
    require(view.canSetAside());
    List<String> causes =
        Stream.concat(Stream.of(MISTAKE, PASSED_ON), endings(view).stream().map(Option::id))
            .toList();
    return FormFlow.of(
            form ->
                page(
                    "cases/ending/form.vm",
                    view,
                    FormData.empty(),
                    new AgenciesToTell(List.of(), List.of())))
        .controls(
            Control.choice("cause", causes, "Select why you are closing the case"),
            INSTEAD,
            REASON,
            REVIEW_REASON,
            AREA,
            THEIR_REFERENCE,
            AGREED,
            CommandOptionFields.OVERRIDE_REASON)
        .requiredVersion(view.tag())
        .preview(
            data ->
                page(
                    "cases/ending/check.vm",
                    view,
                    data,
                    isMistakenCase(data) ? ifMistaken.get() : toTellByHand(view, data)));
  }

  private static AgenciesToTell toTellByHand(CaseView view, FormData data) {
    return new AgenciesToTell(
        List.of(),
        isOneReview(data)
            ? OutstandingReturnsWarning.of(view, data.text("cause").split(":", 2)[0])
            : OutstandingReturnsWarning.of(view));
  }

  private static FormPage page(
      String template, CaseView view, FormData data, AgenciesToTell agencies) {
    String back = CaseHeader.url(view);
    return new FormPage(
        template,
        CaseHeader.subpage(view, "Close this case"),
        new View(
            CaseHeader.name(view),
            back + "/set-aside",
            back,
            view.assessment().matter().isEmpty(),
            AGREED.find(data).map(LondonTime::format).orElse(""),
            agencies.notEmailed(),
            agencies.emailed(),
            endings(view),
            DuplicateReferral.canJoin(view)));
  }
}
