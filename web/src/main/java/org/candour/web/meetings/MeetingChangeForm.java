package org.candour.web.meetings;

import java.util.List;
import org.candour.application.meetings.MeetingView;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormFlow;

/** The forms that reschedule and cancel a meeting. */
public record MeetingChangeForm(MeetingView view) {
  public static final Control<String> REASON =
      Control.narrative("reason", "The reason")
          .required("Enter a reason for cancelling the meeting");

  /**
   * View model of either form.
   *
   * @param items the undecided agenda items, which the change also affects
   */
  public record View(
      String meeting, String address, List<String> items, MeetingDateWarnings proposed) {}

  public FormFlow reschedule(MeetingDateWarnings warnings) {
    return flow("meetings/reschedule.vm", "Reschedule the meeting", warnings)
        .controls(MeetingControls.STARTS)
        .refusalAt("startsAt", "starts");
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
    View model = new View(MeetingPage.title(view), MeetingPage.address(view), undecided, warnings);
    // Neither page asks when it happened, so a refusal about that has no control.
    return FormFlow.of(template, MeetingPage.subpage(view.caller(), view, title), form -> model)
        .acceptingPastEvent()
        .refusalAt("happened", "");
  }
}
