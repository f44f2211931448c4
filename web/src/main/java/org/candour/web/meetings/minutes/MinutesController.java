package org.candour.web.meetings.minutes;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Shows, edits, sends and confirms the minutes of a meeting. */
@Path("p/{partnership}/meetings/{body}/{meeting}/minutes")
@Controller
@RequestScoped
public class MinutesController extends AbstractController {
  private static final String TEXT = "text";

  @Inject MinutesService minutesService;

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @GET
  public Response newest(@QueryParam("done") @Nullable String done) {
    return show(200, Optional.empty(), FormData.empty(), List.of(), done);
  }

  @GET
  @Path("versions/{version: [0-9]{1,6}}")
  public Response version(@PathParam("version") int version) {
    return show(200, Optional.of(version), FormData.empty(), List.of(), null);
  }

  private Response show(
      int status,
      Optional<Integer> version,
      FormData formData,
      List<FieldError> errors,
      @Nullable String done) {
    MinutesView view = open(version);
    return PageResponses.show(
        status,
        "minutes/minutes.vm",
        MinutesPage.layout(view, MinutesPaper.title(view))
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        MinutesPage.of(view, formData, errors));
  }

  /** Sends, confirms or returns the minutes, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response act(FormData formData) {
    open(Optional.empty());
    boolean sends = formData.is("do", "send");
    boolean confirms = formData.is("do", "confirm");
    MinutesCommand command =
        sends
            ? new MinutesCommand.SendMinutes(formData.person("chair"))
            : new MinutesCommand.AnswerMinutes(
                sequence(formData), confirms, confirms ? "" : formData.text("reason"));
    return OutcomePage.of(
        execute(formData, command),
        view ->
            PageResponses.redirectTo(
                MinutesPage.address(view),
                sends
                    ? FlashMessage.MINUTES_SENT
                    : confirms ? FlashMessage.MINUTES_CONFIRMED : FlashMessage.MINUTES_RETURNED),
        (status, reasons) ->
            show(
                status,
                Optional.empty(),
                formData,
                reasons.stream()
                    .map(
                        reason ->
                            FieldError.of(
                                reason, reason.field().filter("reason"::equals).orElse("")))
                    .toList(),
                null));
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
    MinutesPart minutesPart = part(view, part);
    return part(200, view, minutesPart, minutesPart.text(), "", List.of());
  }

  @POST
  @Path("parts/{part}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(@PathParam("part") String part, FormData formData) {
    part(draft(), part);
    Outcome<MinutesView> outcome =
        execute(
            formData,
            new MinutesCommand.WriteMinutes(part, formData.text(TEXT), formData.text("seen")));
    return OutcomePage.of(
        outcome,
        view -> PageResponses.redirectTo(MinutesPage.address(view), FlashMessage.MINUTES_WRITTEN),
        (status, reasons) -> {
          MinutesView view = draft();
          MinutesPart now = part(view, part);
          return part(
              status,
              view,
              now,
              formData.text(TEXT),
              outcome instanceof Outcome.Changed<MinutesView> ? now.text() : "",
              reasons.stream().map(reason -> FieldError.of(reason, TEXT)).toList());
        });
  }

  private Response part(
      int status,
      MinutesView view,
      MinutesPart part,
      String text,
      String meanwhile,
      List<FieldError> errors) {
    String address = MinutesPage.address(view);
    return PageResponses.show(
        status,
        "minutes/part.vm",
        MinutesPage.layout(view, "Notes: " + part.title()).failing(!errors.isEmpty()),
        new MinutesPartPage(
            MinutesPaper.title(view),
            MinutesPage.part(part, view, address),
            address + Urls.of("parts", part.id()),
            MinutesPage.version(address, view.version()),
            text,
            part.versionTag(),
            meanwhile,
            FieldError.messageFor(TEXT, errors),
            ErrorSummary.of(errors)));
  }

  private static MinutesPart part(MinutesView view, String id) {
    return view.part(id).orElseThrow(NotFoundException::new);
  }

  /** Loads the draft version, responding with 404 if the user may not edit it. */
  private MinutesView draft() {
    MinutesView newest = open(Optional.empty());
    MinutesView view = newest.writes() ? newest : open(Optional.of(newest.confirmed() + 1));
    if (!view.writes()) {
      throw new NotFoundException();
    }
    return view;
  }

  private MinutesView open(Optional<Integer> version) {
    return minutesService.view(user(), body, meeting, version).orElseThrow(NotFoundException::new);
  }

  private Outcome<MinutesView> execute(FormData formData, MinutesCommand command) {
    return minutesService.execute(
        user(),
        body,
        meeting,
        command,
        CommandOptions.now().confirmingMatches(formData.matchReason()));
  }
}
