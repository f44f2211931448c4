package org.candour.web.meetings.business;

import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The page for a public meeting's stream, questions from the public and publication. */
@Path("p/{partnership}/meetings/{body}/{meeting}/public")
public class PublicPartController extends AbstractPageController {
  private static final Control<String> LINK = Control.text("link");
  private static final Control<String> ASKER = Control.text("asker");
  private static final Control<String> QUESTION = Control.text("question");
  private static final Control<EventTime> RECEIVED =
      Control.dateTime("happened", "The date received");
  private static final Control<String> CHECKER = Control.text("checker");
  private static final Control<String> REASON = Control.text("reason");
  private static final Control<Boolean> LOOKED = Control.checkbox("looked");

  @Inject PublicationService publications;
  @Inject BusinessService businessService;

  @GET
  public Response show() {
    return flow(open()).show();
  }

  /** Handles each of the page's forms, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response record(FormData sent) {
    BusinessView view = open();
    return flow(view)
        .editing(PublicPartPage.stored(view, sent.text("do"), sent.text("place")))
        .reloading(() -> flow(open()))
        .save(
            sent,
            (data, options) -> execute(data, options),
            BusinessPages.meetingUrl(view) + "/public",
            confirmation(sent));
  }

  private Outcome<BusinessView> execute(FormData data, CommandOptions options) {
    CommandOptions dated = RECEIVED.find(data).map(options::reportedAt).orElse(options);
    return publications.ofMeeting(user(), body, meeting).execute(command(data), dated);
  }

  private static BusinessCommand command(FormData data) {
    return switch (data.text("do")) {
      case "stream" -> new BusinessCommand.SetStream(LINK.find(data).orElse(""));
      case "question" ->
          new BusinessCommand.RecordQuestion(
              ASKER.find(data).orElse(""), QUESTION.find(data).orElse(""));
      case "respond" ->
          new BusinessCommand.AnswerQuestion(BusinessPages.sequence(data), data.text("response"));
      case "withdraw" -> new BusinessCommand.WithdrawBusinessEntry(BusinessPages.sequence(data));
      case "submit" ->
          new BusinessCommand.SubmitMeeting(
              CHECKER.find(data).flatMap(PersonId::of),
              REASON.find(data).orElse(""),
              LOOKED.find(data).isPresent());
      case "publish" -> new BusinessCommand.PublishMeeting(true);
      case "unpublish" -> new BusinessCommand.PublishMeeting(false);
      default -> throw new BadRequestException();
    };
  }

  private FlashMessage confirmation(FormData data) {
    return switch (data.text("do")) {
      case "submit" -> FlashMessage.RELEASE_SUBMITTED;
      case "publish" ->
          preview().pageIsOn() ? FlashMessage.MEETING_PUBLISHED : FlashMessage.RECORDED;
      case "unpublish" -> FlashMessage.MEETING_UNPUBLISHED;
      default -> FlashMessage.RECORDED;
    };
  }

  private FormFlow flow(BusinessView view) {
    return FormFlow.of(
            "meetings/business/public.vm",
            BusinessPages.layout(view, "Stream, public questions and publication"),
            form ->
                PublicPartPage.of(
                    view, preview(), publications.ofMeeting(user(), body, meeting).view()))
        .controls(LINK, ASKER, QUESTION, RECEIVED, CHECKER, REASON, LOOKED)
        .version(view.tag());
  }

  private BusinessService.Preview preview() {
    return found(businessService.preview(user(), body, meeting));
  }

  private BusinessView open() {
    return found(businessService.view(user(), body, meeting).filter(BusinessView::meetsInPublic));
  }
}
