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

  /** Supplies what the user may leave out, such as the wording of a new rule. */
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
      case FORM -> {
        PolicySectionForm form =
            adding
                ? PolicySectionForm.adding(policy, target.at(), target.part())
                : PolicySectionForm.of(policy, target.at(), target.part());
        yield target.isOneKey() ? form.only(target.focus()) : form;
      }
      default -> new NamedTextForm(policy, PolicyPath.of(target.at()), adding);
    };
  }
}
