package org.candour.web.cases.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.family.FamilyFields;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * A submitted decision about one protection. The page has many such forms, so each sends its own
 * id, with which the names of its controls begin.
 */
record ProtectionForm(String action, FormData data) {
  /** The hidden field that holds the form's id. */
  static final String ID = "decision";

  private static final String KEEP = "keep";
  private static final String LIFT = "lift";
  private static final String ALLOW = "allow";

  private Optional<ProtectionKey> protection() {
    return ProtectionKey.parse(data.text("protection"));
  }

  private String name(String control) {
    return data.text(ID) + "-" + control;
  }

  private Control<String> reason() {
    return Control.narrative(name("reason"), "The reason")
        .required(
            action.equals(LIFT)
                ? "Enter why this protection is no longer needed"
                : "Enter why these words are safe to show")
        .onlyIf(sent -> !action.equals(KEEP));
  }

  private Control<String> phrase() {
    return Control.text(name("phrase"))
        .required("Select the words to allow")
        .onlyIf(sent -> action.equals(ALLOW));
  }

  /** Returns the reason as it was typed; empty if there is none. */
  static String typedReason(FormData sent) {
    return sent.text(sent.text(ID) + "-reason");
  }

  /** Returns the answer that shows a home, if that is the button that was pressed. */
  static Optional<FamilyCommand> showingHome(FormData sent) {
    return Optional.of(sent.text("resident"))
        .filter(resident -> !resident.isEmpty())
        .map(
            resident ->
                new FamilyCommand.ChangeFamilyMember(
                    resident, Map.of(FamilyFields.HIDE_ADDRESS, new Value.YesNo(false))));
  }

  FormFlow addChecks(FormFlow flow) {
    return flow.check(sent -> checkProtection())
        .controls(phrase(), reason())
        .refusalAt(ProtectionReviewed.REASON, reason().name());
  }

  private List<FieldError> checkProtection() {
    return protection().isEmpty()
        ? List.of(FieldError.input("", "Choose a protection"))
        : List.of();
  }

  /** Builds the command of a valid form. */
  ProtectionCommand command() {
    ProtectionKey protection = protection().orElseThrow();
    return switch (action) {
      case LIFT ->
          new ProtectionCommand.LiftProtection(
              protection, reason().get(data), data.all(name("copies")));
      case ALLOW ->
          new ProtectionCommand.AllowPhrase(protection, phrase().get(data), reason().get(data));
      default -> new ProtectionCommand.KeepProtection(protection);
    };
  }

  FlashMessage confirmation() {
    return switch (action) {
      case LIFT -> FlashMessage.PROTECTION_LIFTED;
      case ALLOW -> FlashMessage.WORDS_ALLOWED;
      default -> FlashMessage.PROTECTION_KEPT;
    };
  }
}
