package org.candour.web.cases.access;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.AccessCommand;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * A submitted change to who has access to a case. The fields of an access request include the
 * person's id, because the page can list several requests.
 */
record AccessForm(String action, FormData formData) {
  static final String UNTIL = "until-";
  private static final Control<String> REASON = Control.narrative("reason", "The reason");

  /** The action that makes a person an agency's contact. */
  static final String CONTACT = "contact";

  /** The action that adds another representative of an agency. */
  static final String ANSWERS = "answers";

  private static final String NO_LONGER = "no-longer";

  /**
   * The action that requests access for a guest of the panel, and the control that selects them.
   */
  private static final String SPECIALIST = "specialist";

  private static final Control<String> NEED =
      Control.narrative("need", "The reason").required("Enter why the panel needs them");
  private static final Control<String> ADVOCATE =
      Control.choice(
          "advocate", List.of("yes", "no"), "Select whether they are the family’s advocate");

  private Optional<PersonId> person() {
    return formData.person(action.equals(SPECIALIST) ? SPECIALIST : "person");
  }

  private Control<LocalDate> lastDay() {
    return Control.date(UNTIL + formData.text("person"), "The last day")
        .required("Enter the date on which their access should end")
        .onlyIf(data -> action.equals("give"));
  }

  /** Returns the id of the control that selects a person. Each agency has its own. */
  private String personControl() {
    if (action.equals(SPECIALIST)) {
      return SPECIALIST;
    }
    return isAgencyAction() ? action + "-" + formData.text("agency") : "person";
  }

  FormFlow addChecks(FormFlow flow) {
    return flow.controls(REASON)
        .check(data -> checkPerson())
        .controls(lastDay())
        .controls(action.equals(SPECIALIST) ? List.of(ADVOCATE, NEED) : List.of())
        .eachRefusal(reason -> FieldError.of(reason, controlFor(reason)));
  }

  private List<FieldError> checkPerson() {
    return person().isPresent()
        ? List.of()
        : List.of(FieldError.input(personControl(), "Choose a person"));
  }

  private String controlFor(Reason reason) {
    if (action.equals("give") && reason.field().equals(Optional.of("until"))) {
      return lastDay().name();
    }
    if (action.equals(SPECIALIST)) {
      return reason.field().filter(ADVOCATE.name()::equals).orElse(SPECIALIST);
    }
    return action.startsWith("conflict") || isAgencyAction() ? personControl() : "";
  }

  private boolean isAgencyAction() {
    return action.equals(CONTACT) || action.equals(ANSWERS);
  }

  /** Whether the form answers an access request or revokes granted access. */
  boolean isAnswer() {
    return action.equals("give") || action.equals("refuse") || action.equals("end");
  }

  /** Builds the command of a valid form. */
  AccessCommand command() {
    PersonId person = person().orElseThrow();
    String reason = REASON.find(formData).orElse("");
    return switch (action) {
      case SPECIALIST ->
          new AccessCommand.RequestPanelAccess(
              person, NEED.get(formData), ADVOCATE.get(formData).equals("yes"));
      case "give" -> new AccessCommand.GrantAccess(person, lastDay().get(formData));
      case "refuse" -> new AccessCommand.RefuseAccess(person, reason);
      case "end" -> new AccessCommand.RevokeAccess(person, reason);
      case CONTACT -> new AccessCommand.AddRepresentative(person, formData.text("agency"), true);
      case ANSWERS -> new AccessCommand.AddRepresentative(person, formData.text("agency"), false);
      case NO_LONGER -> new AccessCommand.RemoveRepresentative(person, formData.text("agency"));
      case "conflict" -> new AccessCommand.DeclareConflict(person, reason);
      default -> new AccessCommand.EndConflict(person, reason);
    };
  }

  FlashMessage confirmation() {
    return action.equals(SPECIALIST) ? FlashMessage.PANEL_ACCESS_REQUESTED : FlashMessage.ACCESS;
  }

  /** Builds the command of one member of a body that answers requests jointly. */
  AccessCommand agreement() {
    return AccessCommand.ApproveAccessDecision.asMemberAgreement(command());
  }
}
