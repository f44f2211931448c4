package org.candour.web.people.organisations;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.NewContact;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The inputs for a new contact, wherever one can be added.
 *
 * @param prefix the start of the inputs' names
 */
public record OrganisationContactFields(String prefix, FormData form) {
  private static final List<String> PARTS = List.of("name", "address", "telephone");

  /** Returns the contact, or empty if nothing was typed. */
  public Optional<NewContact> read() {
    return PARTS.stream().allMatch(part -> form.text(prefix + part).isEmpty())
        ? Optional.empty()
        : Optional.of(
            new NewContact(
                form.text(prefix + "name"),
                form.text(prefix + "address"),
                Optional.of(form.text(prefix + "telephone")).filter(text -> !text.isEmpty())));
  }

  /** Reports what is missing from a contact that was started. */
  public List<FieldError> validate() {
    return read().isPresent() ? validateRequired() : List.of();
  }

  public List<FieldError> validateRequired() {
    return requiredControls().stream().flatMap(control -> control.error(form).stream()).toList();
  }

  List<Control<String>> requiredControls() {
    return List.of(
        Control.text(prefix + "name").required("Enter the contact’s name"),
        Control.text(prefix + "address").required("Enter the contact’s work email address"));
  }

  /** Returns the input that a reason's field, without its own prefix, refers to. */
  public String control(String field) {
    return prefix + (PARTS.contains(field) ? field : "address");
  }

  /** Returns the form with these details in the inputs. */
  public FormData filledWith(NewContact contact) {
    return form.with(prefix + "name", contact.name())
        .with(prefix + "address", contact.address())
        .with(prefix + "telephone", contact.telephone().orElse(""));
  }
}
