package org.candour.web.reviews.actions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionReportCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.domain.time.EventTime;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The submitted form for one action. */
record ActionForm(String action, FormData formData) {
  static final String DO = "do";
  static final String PROGRESS = "progress";
  static final String TEXT = "text";
  static final String OWNER = "owner";
  static final String BY = "by";
  static final String REASON = "reason";

  boolean isReport() {
    return formData.is(DO, "report");
  }

  private Optional<Progress> progress() {
    return Arrays.stream(Progress.values())
        .filter(progress -> formData.is(PROGRESS, code(progress)))
        .findFirst();
  }

  static String code(Progress progress) {
    return progress.name().toLowerCase(Locale.ROOT);
  }

  List<FieldError> validate() {
    List<FieldError> errors = new ArrayList<>(CommandOptionFields.checkLength(TEXT, formData));
    errors.addAll(CommandOptionFields.checkLength(REASON, formData));
    if (isReport() && progress().isEmpty()) {
      errors.add(FieldError.input(PROGRESS, "Select the progress made"));
    }
    if (formData.is(DO, "change")) {
      DateInput day = DateInput.read(BY, formData);
      day.errors().ifPresent(w -> errors.add(FieldError.input(BY, "The due date " + w)));
      if (day.when().isEmpty() && day.errors().isEmpty()) {
        errors.add(FieldError.input(BY, "Enter the due date"));
      }
    }
    return errors;
  }

  ActionReportCommand.ReportAction report() {
    return new ActionReportCommand.ReportAction(
        action, progress().orElseThrow(), formData.text(TEXT));
  }

  /** Returns the business unit's command, or empty if the form names no supported operation. */
  Optional<CaseCommand> command() {
    return switch (formData.text(DO)) {
      case "accept" -> Optional.of(new ActionCommand.AnswerAction(action, true, Optional.empty()));
      case "reopen" ->
          Optional.of(
              new ActionCommand.AnswerAction(action, false, Optional.of(formData.text(TEXT))));
      case "change" -> {
        ActionOwner owner = ActionOwner.parse(formData.text(OWNER));
        yield DateInput.read(BY, formData)
            .when()
            .map(EventTime::day)
            .map(
                day ->
                    new ActionCommand.ChangeAction(
                        action, owner.agency(), owner.person(), day, formData.text(REASON)));
      }
      default -> Optional.empty();
    };
  }
}
