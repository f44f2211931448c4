package org.candour.web.meetings.minutes;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.meetings.UnemailedPeople;

/** Shows, edits, sends and confirms the minutes of a meeting. */
@Path("p/{partnership}/meetings/{body}/{meeting}/minutes")
public class MinutesController extends AbstractPageController {
  private static final Control<String> TEXT = Control.text("text");
  private static final Control<String> REASON = Control.text("reason");

  @Inject MinutesService minutesService;
  @Inject EmailAvailability email;

  @GET
  public Response newest() {
    return flow(open(Optional.empty())).show();
  }

  @GET
  @Path("versions/{version: [0-9]{1,6}}")
  public Response version(@PathParam("version") int version) {
    return flow(open(Optional.of(version))).show();
  }

  private FormFlow flow(MinutesView view) {
    Page layout = MinutesPage.layout(view, MinutesPaper.title(view));
    return FormFlow.of(
            "minutes/minutes.vm",
            layout,
            form ->
                MinutesPage.of(
                    view,
                    UnemailedPeople.warning(
                        minutesService.toTell(view), email.isEnabled(view.caller()))))
        .controls(REASON);
  }

  /** Sends, confirms or returns the minutes, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response act(FormData formData) {
    return switch (formData.text("do")) {
      case "send" ->
          submit(
              formData,
              new MinutesCommand.SendMinutes(formData.person("chair")),
              FlashMessage.MINUTES_SENT);
      case "confirm" ->
          submit(
              formData,
              new MinutesCommand.AnswerMinutes(sequence(formData), true, ""),
              FlashMessage.MINUTES_CONFIRMED);
      default ->
          submit(
              formData,
              new MinutesCommand.AnswerMinutes(
                  sequence(formData), false, REASON.find(formData).orElse("")),
              FlashMessage.MINUTES_RETURNED);
    };
  }

  private Response submit(FormData formData, MinutesCommand command, FlashMessage message) {
    MinutesView view = open(Optional.empty());
    return flow(view)
        .reloading(() -> flow(open(Optional.empty())))
        .submit(
            formData, options -> execute(formData, command), MinutesPage.address(view), message);
  }

  private static long sequence(FormData formData) {
    String place = formData.text("place");
    return place.matches("[0-9]{1,18}") ? Long.parseLong(place) : 0;
  }

  /**
   * Shows the form for adding notes to a section, alongside the text generated from the journal.
   */
  @GET
  @Path("parts/{part}")
  public Response part(@PathParam("part") String part) {
    MinutesView view = draft();
    return partFlow(view, part).show(FormData.empty().with(TEXT.name(), part(view, part).text()));
  }

  @POST
  @Path("parts/{part}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(@PathParam("part") String part, FormData formData) {
    MinutesView view = draft();
    MinutesCommand command =
        new MinutesCommand.WriteMinutes(
            part, TEXT.find(formData).orElse(""), formData.text("seen"));
    return partFlow(view, part)
        .reloading(() -> partFlow(draft(), part))
        .submit(
            formData,
            options -> execute(formData, command),
            MinutesPage.address(view),
            FlashMessage.MINUTES_WRITTEN);
  }

  private static FormFlow partFlow(MinutesView view, String id) {
    MinutesPart part = part(view, id);
    return FormFlow.of(form -> partPage(view, part, form))
        .version(part.versionTag())
        .refusalsAt(TEXT.name());
  }

  private static FormPage partPage(MinutesView view, MinutesPart part, FormView form) {
    String address = MinutesPage.address(view);
    boolean changedMeanwhile =
        !form.errors().isEmpty() && !form.value("seen").equals(part.versionTag());
    return new FormPage(
        "minutes/part.vm",
        MinutesPage.layout(view, "Notes: " + part.heading()),
        new MinutesPartPage(
            MinutesPaper.title(view),
            MinutesPage.part(part, view, address),
            address + Urls.of("parts", part.id()),
            MinutesPage.version(address, view.version()),
            changedMeanwhile ? part.text() : ""));
  }

  private static MinutesPart part(MinutesView view, String id) {
    return found(view.part(id));
  }

  /** Loads the draft version, responding with 404 if the user may not edit it. */
  private MinutesView draft() {
    MinutesView newest = open(Optional.empty());
    MinutesView view = newest.canEdit() ? newest : open(Optional.of(newest.confirmed() + 1));
    require(view.canEdit());
    return view;
  }

  private MinutesView open(Optional<Integer> version) {
    return found(minutesService.view(user(), body, meeting, version));
  }

  private Outcome<MinutesView> execute(FormData formData, MinutesCommand command) {
    return minutesService.execute(
        user(),
        body,
        meeting,
        command,
        CommandOptions.now().confirmingMatches(formData.matchReason()));
  }

  /**
   * View model of the form that edits one section of the minutes.
   *
   * @param action the form's target URL
   * @param back the URL of the minutes
   * @param meanwhile what a colleague has written since the form was opened; empty if nothing
   */
  public record MinutesPartPage(
      String minutes, MinutesPage.Part part, String action, String back, String meanwhile) {}
}
