package org.candour.web.common.form;

import java.util.List;

/**
 * View model of a one-line text input.
 *
 * @param name the form field name
 * @param type the HTML input type
 * @param subject what it belongs to, for screen readers on a form with several alike; may be empty
 */
public record TextField(
    String name,
    String type,
    String label,
    String subject,
    String hint,
    String value,
    String error) {
  /** Creates a plain text input with the submitted value and its error. */
  public static TextField of(String name, String label, FormData form, List<FieldError> errors) {
    return new TextField(
        name, "text", label, "", "", form.text(name), FieldError.messageFor(name, errors));
  }

  public TextField ofType(String inputType) {
    return new TextField(name, inputType, label, subject, hint, value, error);
  }

  public TextField withHint(String text) {
    return new TextField(name, type, label, subject, text, value, error);
  }

  public TextField about(String text) {
    return new TextField(name, type, label, text, hint, value, error);
  }
}
