package org.candour.web.meetings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Parts;

/** The form that reschedules or cancels a meeting. */
record MeetingChangeForm(Kind kind, MeetingView view, FormData formData) {
  private static final String STARTS = "starts";
  private static final String REASON = "reason";

  /** The kind of change. */
  enum Kind {
    MOVE("move", "Reschedule the meeting"),
    CALL_OFF("call-off", "Cancel the meeting");

    private final String path;
    private final String title;

    Kind(String path, String title) {
      this.path = path;
      this.title = title;
    }

    static Kind of(String path) {
      return Stream.of(values()).filter(k -> k.path.equals(path)).findFirst().orElseThrow();
    }

    String title() {
      return title;
    }

    /** Maps a refusal reason from the engine to the field it concerns. */
    FieldError toFieldError(Reason reason) {
      boolean own = reason.field().filter(this::has).isPresent();
      return FieldError.of(reason, own ? this == MOVE ? STARTS : REASON : "");
    }

    private boolean has(String field) {
      return this == MOVE ? field.equals("startsAt") : field.equals(REASON);
    }
  }

  MeetingChangePage page(List<FieldError> errors, Casework casework) {
    String meeting =
        MeetingPage.address(view.caller(), view.status().body(), view.status().meeting());
    return new MeetingChangePage(
        kind == Kind.MOVE,
        kind.title,
        view.status().bodyName() + ", " + view.status().startsAt().displayText(),
        meeting + "/" + kind.path,
        meeting,
        view.status().items().stream()
            .filter(item -> item.concluded().isEmpty())
            .flatMap(item -> view.label(item).stream())
            .map(label -> label.title() + ": " + label.stepName())
            .toList(),
        Parts.of(STARTS, formData),
        FieldError.messageFor(STARTS, errors),
        MeetingDateWarnings.of(day(), kind == Kind.MOVE ? notes(casework) : List.of()),
        formData.text(REASON),
        FieldError.messageFor(REASON, errors),
        CommandOptionFields.of(
            formData, errors.stream().anyMatch(FieldError::overridable), "", errors),
        ErrorSummary.of(errors));
  }

  private Optional<EventTime> day() {
    return kind == Kind.MOVE ? DateInput.read(STARTS, formData).when() : Optional.empty();
  }

  private List<String> notes(Casework casework) {
    return day()
        .map(
            when ->
                casework
                    .meetings()
                    .dateWarnings(
                        view.caller().user(),
                        view.status().body(),
                        view.status().meeting(),
                        when.day()))
        .orElse(List.of());
  }

  /** Whether the new date has warnings that the user has not yet seen. */
  boolean needsConfirmation(Casework casework) {
    return MeetingDateWarnings.of(day(), notes(casework)).needsConfirmation(formData);
  }

  List<FieldError> validate() {
    List<FieldError> errors = new ArrayList<>(CommandOptionFields.validate(formData));
    if (kind == Kind.CALL_OFF) {
      errors.addAll(CommandOptionFields.checkLength(REASON, formData));
      if (formData.text(REASON).isEmpty()) {
        errors.add(FieldError.input(REASON, "Enter a reason for cancelling the meeting"));
      }
      return errors;
    }
    errors.addAll(ScheduleMeetingForm.validateStart(formData));
    return errors;
  }

  MeetingCommand command() {
    return kind == Kind.MOVE
        ? new ScheduleCommand.MoveMeeting(day().orElseThrow())
        : new ScheduleCommand.CallOffMeeting(formData.text(REASON));
  }
}
