package org.candour.web.common.form;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The state of the form on a page, which every template has as {@code $form}.
 *
 * @param data what the user sent, or the form's initial values
 * @param versionTag identifies the state that the page shows; empty if the form does not depend on
 *     it
 */
public record FormView(FormData data, List<FieldError> errors, String versionTag) {
  public static FormView empty() {
    return new FormView(FormData.empty(), List.of(), "");
  }

  public String value(String name) {
    return data.text(name);
  }

  public String error(String name) {
    return FieldError.messageFor(name, errors);
  }

  public ErrorSummary summary() {
    return ErrorSummary.of(errors);
  }

  public List<FormData.HiddenField> carried() {
    return data.carried();
  }

  /** Returns a new idempotency key. */
  public String newKey() {
    return UUID.randomUUID().toString();
  }

  /**
   * Whether to ask why the procedure is not followed: a refusal allows that, or a reason is already
   * given.
   */
  public boolean asksWhy() {
    return errors.stream().anyMatch(FieldError::overridable) || CommandOptionFields.hasReason(data);
  }

  public ControlView control(String name, Object label, Map<String, Object> settings) {
    return new ControlView(this, name, label, settings);
  }
}
