package org.candour.web.cases.access;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.AccessCommand;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * A submitted change to who has access to a case. The fields of an access request include the
 * person's id, because the page can list several requests.
 */
record AccessForm(String action, FormData formData) {
  static final String UNTIL = "until-";
  static final String REASON = "reason";

  /** The action that makes a person an agency's contact. */
  static final String CONTACT = "contact";

  /** The action that adds another representative of an agency. */
  static final String ANSWERS = "answers";

  private static final String NO_LONGER = "no-longer";

  private Optional<PersonId> person() {
    return formData.person("person");
  }

  private String untilField() {
    return UNTIL + formData.text("person");
  }

  /** Returns the name of the field that selects a person. Each agency has its own fields. */
  private String personField() {
    return isAgencyAction() ? action + "-" + formData.text("agency") : "person";
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>(CommandOptionFields.checkLength(REASON, formData));
    if (person().isEmpty()) {
      errors.add(FieldError.input(personField(), "Choose a person"));
    }
    if (action.equals("give")) {
      DateInput last = DateInput.read(untilField(), formData);
      last.errors().ifPresent(w -> errors.add(FieldError.input(untilField(), "The last day " + w)));
      if (last.when().isEmpty() && last.errors().isEmpty()) {
        errors.add(
            FieldError.input(untilField(), "Enter the date on which their access should end"));
      }
    }
    return errors;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError errors(Reason reason) {
    boolean day = action.equals("give") && reason.field().filter("until"::equals).isPresent();
    return FieldError.of(
        reason,
        day
            ? untilField()
            : action.startsWith("conflict") ? "person" : isAgencyAction() ? personField() : "");
  }

  private boolean isAgencyAction() {
    return action.equals(CONTACT) || action.equals(ANSWERS);
  }

  /** Whether the form answers an access request or revokes granted access. */
  boolean isAnswer() {
    return action.equals("give") || action.equals("refuse") || action.equals("end");
  }

  /** Builds the command. Call only after {@link #errors()} has returned no errors. */
  AccessCommand command() {
    PersonId person = person().orElseThrow();
    String reason = formData.text(REASON);
    return switch (action) {
      case "give" -> new AccessCommand.GiveAccess(person, lastDay());
      case "refuse" -> new AccessCommand.RefuseAccess(person, reason);
      case "end" -> new AccessCommand.EndAccess(person, reason);
      case CONTACT -> new AccessCommand.TakePart(person, formData.text("agency"), true);
      case ANSWERS -> new AccessCommand.TakePart(person, formData.text("agency"), false);
      case NO_LONGER -> new AccessCommand.EndPart(person, formData.text("agency"));
      case "conflict" -> new AccessCommand.DeclareConflict(person, reason);
      default -> new AccessCommand.EndConflict(person, reason);
    };
  }

  private LocalDate lastDay() {
    return DateInput.read(untilField(), formData).when().map(EventTime::day).orElseThrow();
  }
}
