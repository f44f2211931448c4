package org.candour.web.meetings.sitting;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.BiFunction;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.NextTask;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.meetings.decision.DecisionForm;

/** A meeting's page with a case open: its decision, interests and guests. */
@Path("p/{partnership}/meetings/{body}/{meeting}/items/{item}")
public class DecisionController extends AbstractMeetingController {
  private static final String NO_GUEST = "Select a person to invite";
  private static final Control<PersonId> GUEST =
      Control.text("guest").parse(PersonId::of, NO_GUEST).required(NO_GUEST);
  private static final Control<PersonId> UNINVITED =
      Control.text("uninvite").parse(PersonId::of, "Select an invitation to withdraw");

  /** The button that records the decision and stays in the meeting. */
  private static final String NEXT_CASE = "decide-and-continue";

  @Inject NextTask nextTask;

  @PathParam("item")
  String item = "";

  @GET
  public Response show() {
    return showPage();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(FormData data) {
    return submitPage(data);
  }

  @Override
  protected String item() {
    return item;
  }

  @Override
  protected boolean hasInput(MeetingScreen screen, FormData data) {
    return DecisionForm.hasInput(data);
  }

  @Override
  protected Response record(MeetingScreen screen, FormData data) {
    if (!data.text(UNINVITED.name()).isEmpty()) {
      return aboutPerson(
          screen, data, UNINVITED, AgendaCommand.EndInvitation::new, FlashMessage.INVITED);
    }
    return switch (data.text(BUTTON)) {
      case "interest" ->
          aboutPerson(
              screen, data, WITHDRAWING, AgendaCommand.DeclareInterest::new, FlashMessage.INTEREST);
      case "invite" ->
          aboutPerson(screen, data, GUEST, AgendaCommand.InviteToItem::new, FlashMessage.INVITED);
      case "defer" -> defer(screen, data);
      case "remove" ->
          flow(screen)
              .submit(
                  data,
                  options -> execute(new AgendaCommand.RemoveItem(item), CommandOptions.now()),
                  MeetingPage.address(screen.view()),
                  FlashMessage.TAKEN_OFF_AGENDA);
      case NEXT_CASE -> conclude(screen, data);
      default ->
          nextTask.after(
              user(),
              found(screen.openCase().flatMap(screen.view()::label)).reference(),
              () -> conclude(screen, data));
    };
  }

  /** Records the deferral, and leads to booking the next meeting. */
  private Response defer(MeetingScreen screen, FormData data) {
    MeetingView view = screen.view();
    CommandOptions timed =
        view.isOver(screen.now())
            ? CommandOptions.now().reportedAt(new OnDate(view.status().startsAt().day()))
            : CommandOptions.now();
    return flow(screen)
        .submit(
            data,
            options -> execute(new AgendaCommand.DeferItem(item), timed),
            view.caller().canBookMeetings()
                ? CaseItemPanel.bookingUrl(view, found(screen.openCase()))
                : screen.url(),
            FlashMessage.DEFERRED);
  }

  private Response aboutPerson(
      MeetingScreen screen,
      FormData data,
      Control<PersonId> person,
      BiFunction<String, PersonId, MeetingCommand> command,
      FlashMessage message) {
    return flow(screen, person)
        .submit(
            data,
            options -> execute(command.apply(item, person.get(data)), CommandOptions.now()),
            view -> stay(data.with(person.name(), ""), message));
  }

  private Response conclude(MeetingScreen screen, FormData sent) {
    DecisionForm form = found(decisionForm(screen));
    FormData data = form.withSuggestions(sent);
    FormFlow flow =
        flow(screen).requiredVersion(screen.view().tag()).eachRefusal(form::toFieldError);
    String url = data.is(BUTTON, NEXT_CASE) ? MeetingPage.address(screen.view()) : screen.url();
    if (data.is(BUTTON, "disagree")) {
      return flow.check(form::checkDisagreement)
          .submit(
              data,
              options -> execute(form.disagreement(data), form.timed(options)),
              view -> confirm(view, url, FlashMessage.DISAGREED));
    }
    if (data.is(BUTTON, "report")) {
      return flow.check(form::checkAnswers)
          .submit(
              data,
              options -> execute(form.command(data), form.reported(options)),
              view -> confirm(view, url, FlashMessage.DECIDED));
    }
    return flow.check(form::checkQuorum)
        .check(form::checkAnswers)
        .check(form::checkSitting)
        .submit(
            data,
            options ->
                meetingService.decide(
                    user(), body, meeting, form.command(data), form.timed(options)),
            view -> confirm(view, url, FlashMessage.DECIDED));
  }

  /** An outcome that has no effect yet is explained on its own item. */
  private Response confirm(MeetingView view, String nextUrl, FlashMessage message) {
    return view.caseItems().outcomeWarnings().getOrDefault(item, List.of()).isEmpty()
        ? PageResponses.redirectTo(nextUrl, message)
        : PageResponses.redirectTo(
            MeetingPage.address(view) + Urls.of("items", item),
            FlashMessage.OUTCOME_WITHOUT_EFFECT);
  }
}
