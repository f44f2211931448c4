package org.candour.web.common.form;

import java.util.List;
import java.util.Locale;

/** The stage of a form that the user checks before submitting. */
public enum FormStage {
  /** Entering the answers. */
  FORM,
  /** Checking the answers. */
  CHECK,
  /** Executing the command. */
  SEND;

  /** Returns the stage that a submission leads to. Any error leads back to the form. */
  public static FormStage of(FormData formData, List<FieldError> errors) {
    if (formData.is("stage", "change") || !errors.isEmpty()) {
      return FORM;
    }
    return formData.is("stage", "send") ? SEND : CHECK;
  }

  /** Returns the name of the stage's template. */
  public String template() {
    return name().toLowerCase(Locale.ROOT);
  }
}
