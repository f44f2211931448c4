package org.candour.config.form;

import java.util.List;
import java.util.Map;
import org.candour.config.edit.YamlEdit;
import org.candour.config.tree.PolicyPath;

/** A form for editing one part of a policy. */
public sealed interface PolicyEditForm permits PolicySectionForm, ConditionForm, NamedTextForm {
  /** Returns the fields to show, with their options. */
  List<FormField> controls();

  /** Returns the initial field values. */
  Map<String, List<String>> currentValues();

  /** Converts informal input, such as "six", to the policy's notation. */
  default PolicyFormSubmission normalise(PolicyFormSubmission submission) {
    return submission;
  }

  /** Validates a submission and returns the field errors. */
  List<PolicyFieldError> validate(PolicyFormSubmission submission);

  /** Returns the edits that apply a submission; empty if nothing changed. */
  List<YamlEdit> edits(PolicyFormSubmission submission);

  /** Returns the form for an edit target. */
  static PolicyEditForm of(EditablePolicy policy, EditTarget target, boolean adding) {
    return switch (target.editor()) {
      case CASES -> ConditionForm.of(policy, target.at());
      case FORM ->
          adding
              ? PolicySectionForm.adding(policy, target.at(), target.part())
              : PolicySectionForm.of(policy, target.at(), target.part());
      default -> new NamedTextForm(policy, PolicyPath.of(target.at()), adding);
    };
  }
}
