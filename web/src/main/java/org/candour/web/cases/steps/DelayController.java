package org.candour.web.cases.steps;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.DelayCommand;
import org.candour.domain.form.Option;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Delay;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.cases.DelayCard;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Records, reviews or ends the delay of a review. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/delay")
public class DelayController extends AbstractTaskController {

  private static final Control<DelayKind> CAUSE =
      Control.choice(
          "cause",
          List.of(DelayKind.values()),
          DelayKind::name,
          "Select what is holding up the review");
  private static final Control<String> REASON =
      Control.narrative(DelayEvent.REASON, "The reason").required("Enter the reason for the delay");
  private static final Control<LocalDate> SINCE =
      Control.date("since", "The start of the delay").required("Enter the date the delay began");
  private static final Control<LocalDate> REVIEW_BY =
      Control.date("review-by", "The date to review the delay")
          .required("Enter the date to review the delay");
  private static final Control<LocalDate> ENDED =
      Control.date("ended", "The end of the delay").required("Enter the date the delay ended");

  public record View(
      String caption,
      String title,
      String action,
      String back,
      boolean open,
      List<Option> kinds,
      List<ContactPauseWarning> pause) {}

  @GET
  public Response form() {
    return flow(openCase(), review).show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(FormData sent) {
    CaseView view = openCase();
    return thenNextTask(
        () ->
            flow(view, review)
                .save(
                    sent,
                    (data, options) ->
                        caseService.executeAll(user(), reference, commands(review, data), options),
                    overview(view, review),
                    FlashMessage.RECORDED));
  }

  @GET
  @Path("end")
  public Response endForm() {
    CaseView view = openCase();
    return endFlow(view, review)
        .show(FormData.empty().with(ENDED.name(), LondonTime.dayOf(view.assessment().about())));
  }

  @POST
  @Path("end")
  public Response end(FormData data) {
    CaseView view = openCase();
    return thenNextTask(
        () ->
            endFlow(view, review)
                .submit(
                    data,
                    onCase(() -> new DelayCommand.EndDelay(review, ENDED.get(data))),
                    overview(view, review),
                    FlashMessage.RECORDED));
  }

  /** The delay comes last, because the last command names the operation. */
  static List<CaseCommand> commands(String review, FormData data) {
    return pauses(data)
        ? List.of(ContactPauseForm.command(data), command(review, data))
        : List.of(command(review, data));
  }

  /** An answer counts as a tick, so that it is not lost. */
  private static boolean pauses(FormData data) {
    return data.is("pause", "yes") || !data.text(ContactPauseForm.ASKED_BY.name()).isEmpty();
  }

  /** The form says which it meant, so that a second new delay cannot overwrite the first. */
  static DelayCommand command(String review, FormData data) {
    return data.is("do", "review")
        ? new DelayCommand.ReviewDelay(
            review, CAUSE.get(data), SINCE.get(data), REVIEW_BY.get(data), REASON.get(data))
        : new DelayCommand.StartDelay(
            review, CAUSE.get(data), SINCE.get(data), REVIEW_BY.get(data), REASON.get(data));
  }

  static FormFlow flow(CaseView view, String id) {
    ReviewStatus review = reviewIn(view, id);
    return ContactPauseForm.withRefusals(
            page(
                view,
                review,
                "cases/delay.vm",
                review.delay().isPresent() ? "Review the delay" : "Record a delay"))
        .controls(CAUSE, REASON, SINCE, REVIEW_BY)
        .controls(
            ContactPauseForm.ASKED_BY.onlyIf(DelayController::pauses),
            ContactPauseForm.CHECK_ON.onlyIf(DelayController::pauses))
        .refusalAt("reviewBy", REVIEW_BY.name())
        .editing(
            review
                .delay()
                .map(delay -> stored(delay, view.delayReason(review)))
                .orElseGet(FormData::empty));
  }

  static FormFlow endFlow(CaseView view, String id) {
    return page(view, reviewIn(view, id), "cases/end-delay.vm", "End the delay").controls(ENDED);
  }

  private static FormData stored(Delay delay, Optional<String> reason) {
    FormData data =
        FormData.empty()
            .with(CAUSE.name(), delay.kind().name())
            .with(REASON.name(), reason.orElse(""))
            .with(SINCE.name(), delay.since());
    return delay.reviewBy().map(day -> data.with(REVIEW_BY.name(), day)).orElse(data);
  }

  private static ReviewStatus reviewIn(CaseView view, String id) {
    return found(view.assessment().review(id).filter(view::canDelay));
  }

  private static FormFlow page(CaseView view, ReviewStatus review, String template, String title) {
    View page =
        new View(
            CaseHeader.name(view) + ", " + ReviewName.of(review),
            title,
            DelayCard.url(view, review.review()),
            overview(view, review.review()),
            review.delay().isPresent(),
            Stream.of(DelayKind.values())
                .map(kind -> new Option(kind.name(), kind.label()))
                .toList(),
            ContactPauseWarning.of(view));
    return FormFlow.of(template, CaseHeader.subpage(view, title), form -> page);
  }

  private static String overview(CaseView view, String review) {
    return CaseHeader.url(view)
        + (view.assessment().reviews().size() > 1 ? "?review=" + Urls.encode(review) : "");
  }
}
