package org.candour.config.form;

import java.util.List;
import java.util.Map;
import org.candour.config.edit.YamlEdit;

/** A form for editing one part of a policy. */
public sealed interface PolicyEditForm permits PolicySectionForm, ConditionForm, NamedTextForm {
  /** Returns the initial field values. */
  Map<String, List<String>> currentValues();

  /** Converts informal input, such as "six", to the policy's notation. */
  default PolicyFormSubmission normalise(PolicyFormSubmission sent) {
    return sent;
  }

  /** Validates a submission and returns the field errors. */
  List<PolicyFieldError> validate(PolicyFormSubmission sent);

  /** Returns the edits that apply a submission; empty if nothing changed. */
  List<YamlEdit> edits(PolicyFormSubmission sent);

  /** Returns the form for an edit target. */
  static PolicyEditForm of(EditablePolicy text, EditTarget spot, boolean adding) {
    return switch (spot.look()) {
      case CASES -> ConditionForm.of(text, spot.at());
      case FORM ->
          adding
              ? PolicySectionForm.adding(text, spot.at(), spot.part())
              : PolicySectionForm.of(text, spot.at(), spot.part());
      default -> new NamedTextForm(text, spot.at(), adding);
    };
  }
}
