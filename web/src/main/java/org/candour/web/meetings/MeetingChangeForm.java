package org.candour.web.meetings;

import java.util.List;
import java.util.function.Function;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.MeetingMode;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPrefill;
import org.candour.web.common.form.FormView;

/**
 * The forms that change and cancel a meeting.
 *
 * @param emailWarning whom the user must tell of a change; empty if everyone is emailed
 */
public record MeetingChangeForm(MeetingView view, String emailWarning) {
  public static final Control<String> REASON =
      Control.narrative("reason", "The reason")
          .required("Enter a reason for cancelling the meeting");

  /**
   * View model of either form.
   *
   * @param items the undecided agenda items, which the change also affects
   * @param held whether the user cannot move or cancel it
   */
  public record View(
      String meeting,
      String address,
      List<String> items,
      MeetingDateWarnings proposed,
      boolean held,
      MeetingDetailsFields details,
      String emailWarning) {}

  public FormFlow change(MeetingDateWarnings warnings) {
    return flow("meetings/change.vm", "Change the meeting", warnings)
        .editing(stored())
        .controls(
            MeetingControls.STARTS.onlyIf(this::changesStart),
            MeetingControls.MODE,
            MeetingControls.PLACE,
            MeetingControls.NO_VENUE_ONLINE,
            MeetingControls.LINK)
        .refusalAt("startsAt", "starts");
  }

  private FormData stored() {
    FormData start = view.permissions().canChange() ? start() : FormData.empty();
    return MeetingDetailsFields.with(start, view.details())
        .with(
            MeetingControls.MODE.name(),
            view.status().mode() == MeetingMode.REMOTE ? "remote" : "room");
  }

  private FormData start() {
    return FormPrefill.with(MeetingControls.STARTS.name(), view.status().startsAt());
  }

  /** Compares what the form shows, which is the start to the minute. */
  public boolean changesStart(FormData data) {
    return data.fields().containsKey(MeetingControls.STARTS.name() + "-day")
        && !MeetingControls.STARTS.find(data).equals(MeetingControls.STARTS.find(start()));
  }

  /** Builds the command. An answer that the form did not ask for keeps its value. */
  public ScheduleCommand.ChangeMeeting command(FormData data) {
    MeetingDetails details = MeetingDetailsFields.read(data, view.details());
    return new ScheduleCommand.ChangeMeeting(
        changesStart(data) ? MeetingControls.STARTS.get(data) : view.status().startsAt(),
        MeetingControls.MODE.find(data).isPresent()
            ? MeetingControls.mode(data)
            : view.status().mode(),
        details.link(),
        details.place(),
        // The form shows the default length if none was given, which is no change.
        details
            .minutes()
            .filter(
                minutes ->
                    minutes != MeetingDetails.DEFAULT_MINUTES
                        || view.details().minutes().isPresent()));
  }

  public FormFlow cancel() {
    return flow("meetings/cancel.vm", "Cancel the meeting", MeetingDateWarnings.NONE)
        .controls(REASON);
  }

  private FormFlow flow(String template, String title, MeetingDateWarnings warnings) {
    List<String> undecided =
        view.status().items().stream()
            .filter(item -> item.concluded().isEmpty())
            .flatMap(item -> view.label(item).stream())
            .map(label -> label.title() + ": " + label.stepName())
            .toList();
    Function<FormView, Object> model =
        form ->
            new View(
                MeetingPage.title(view),
                MeetingPage.address(view),
                undecided,
                warnings,
                !view.permissions().canChange(),
                MeetingDetailsFields.of(form.data(), view.details()),
                emailWarning);
    // Neither page asks when it happened, so a refusal about that has no control.
    return FormFlow.of(template, MeetingPage.subpage(view.caller(), view, title), model)
        .acceptingPastEvent()
        .refusalAt("happened", "");
  }
}
