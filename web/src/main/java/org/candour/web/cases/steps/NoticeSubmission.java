package org.candour.web.cases.steps;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** A step's form that was sent with the button that emails its notice. */
record NoticeSubmission(StepForm form, NoticePanel panel, FormData data, LocalDate today) {
  private static final String TOLD = "told";

  /** Whether the user has told those who cannot be emailed, so that the step is done. */
  boolean recordsStep() {
    return panel.canRecordOthers() && data.is(TOLD, "yes");
  }

  /** Refuses what an email alone would not keep. */
  List<FieldError> errors() {
    if (CommandOptionFields.isPastEvent(data) && !CommandOptionFields.saysOnly(today, data)) {
      return List.of(
          FieldError.input(
              "happened",
              "Enter today’s date to send the notice. If it has already been given, select “Record without sending”"));
    }
    if (recordsStep() || steps().stream().allMatch(step -> step.answers().isEmpty())) {
      return List.of();
    }
    return List.of(
        panel.canRecordOthers()
            ? FieldError.input(
                TOLD,
                "Confirm that you have told the others, or leave the questions until you have")
            : FieldError.input(
                "",
                "The email does not keep your answers. Remove them, or give the notice yourself and select “Record without sending”"));
  }

  /** Returns the commands for this review and for each other that is ticked. */
  List<CaseCommand> commands() {
    List<CaseCommand> commands = new ArrayList<>();
    for (ProgressCommand.DoStep step : steps()) {
      commands.add(new ProgressCommand.SendNotice(step.review(), step.step()));
      if (recordsStep()) {
        commands.add(step);
      }
    }
    return commands;
  }

  private List<ProgressCommand.DoStep> steps() {
    return form.commands().stream()
        .filter(ProgressCommand.DoStep.class::isInstance)
        .map(ProgressCommand.DoStep.class::cast)
        .toList();
  }
}
