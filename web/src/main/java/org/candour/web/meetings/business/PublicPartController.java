package org.candour.web.meetings.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.reviews.publication.MeetingPublication;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.domain.journal.EntryBasis;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The page for a public meeting's stream, questions from the public and publication. */
@Path("p/{partnership}/meetings/{body}/{meeting}/public")
@Controller
@RequestScoped
public class PublicPartController extends AbstractBusinessController {

  private static final String TITLE = "Stream, public questions and publication";
  private static final String TEMPLATE = "meetings/business/public.vm";

  @Inject PublicationService publications;

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    BusinessView view = openPublic();
    return PageResponses.show(
        TEMPLATE,
        layout(view, TITLE).withBanner(FlashMessage.textFor(done)),
        PublicPartPage.of(view, preview(view), publication(view), FormData.empty(), List.of()));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response record(FormData form) {
    BusinessView view = openPublic();
    DateInput received = DateInput.read("happened", form);
    if (received.errors().isPresent()) {
      return showErrors(
          422,
          view,
          form,
          List.of(FieldError.input("happened", "The date received " + received.errors().get())));
    }
    CommandOptions options =
        new CommandOptions(
                received.when().isPresent() ? EntryBasis.REPORT : EntryBasis.ACT,
                received.when(),
                Optional.empty(),
                ItemFormPage.given(form, "seen"),
                form.key())
            .confirmingMatches(form.matchReason());
    FlashMessage message =
        switch (form.text("do")) {
          case "submit" -> FlashMessage.RELEASE_SUBMITTED;
          case "publish" ->
              preview(view).pageIsOn() ? FlashMessage.MEETING_PUBLISHED : FlashMessage.RECORDED;
          case "unpublish" -> FlashMessage.MEETING_UNPUBLISHED;
          default -> FlashMessage.RECORDED;
        };
    return OutcomePage.of(
        publications.ofMeeting(view.caller().user(), body, meeting).execute(command(form), options),
        after -> PageResponses.redirectTo(meetingUrl(view) + "/public", message),
        (status, reasons) ->
            showErrors(
                status,
                open(),
                form,
                errors(
                    reasons,
                    "link",
                    "asker",
                    "question",
                    "happened",
                    "checker",
                    "reason",
                    "looked")));
  }

  private static BusinessCommand command(FormData form) {
    return switch (form.text("do")) {
      case "stream" -> new BusinessCommand.SetStream(form.text("link"));
      case "question" ->
          new BusinessCommand.RecordQuestion(form.text("asker"), form.text("question"));
      case "respond" -> new BusinessCommand.AnswerQuestion(sequence(form), form.text("response"));
      case "withdraw" -> new BusinessCommand.WithdrawBusinessEntry(sequence(form));
      case "submit" ->
          new BusinessCommand.SubmitMeeting(
              form.person("checker"), form.text("reason"), form.is("looked", "yes"));
      case "publish" -> new BusinessCommand.PublishMeeting(true);
      case "unpublish" -> new BusinessCommand.PublishMeeting(false);
      default -> throw new BadRequestException();
    };
  }

  private Response showErrors(
      int status, BusinessView view, FormData form, List<FieldError> errors) {
    return PageResponses.show(
        status,
        TEMPLATE,
        layout(view, TITLE).failing(true),
        PublicPartPage.of(view, preview(view), publication(view), form, errors));
  }

  private BusinessView openPublic() {
    return Optional.of(open())
        .filter(BusinessView::meetsInPublic)
        .orElseThrow(NotFoundException::new);
  }

  private BusinessService.Preview preview(BusinessView view) {
    return businessService
        .preview(view.caller().user(), body, meeting)
        .orElseThrow(NotFoundException::new);
  }

  private Optional<MeetingPublication> publication(BusinessView view) {
    return publications.ofMeeting(view.caller().user(), body, meeting).view();
  }
}
