package org.candour.web.reviews.actions;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.domain.rule.Reason;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.people.organisations.OrganisationFields;

/** The inputs on the action form that add an organisation, or a contact for a listed one. */
record NewOwnerFields(FormData form) {
  private static final String PREFIX = "new-";
  private static final String LISTED = PREFIX + "listed";

  private OrganisationFields fields() {
    return new OrganisationFields(PREFIX, form);
  }

  /** Whether they were filled in, so that Save never drops what was typed. */
  boolean isUsed() {
    return !listed().isEmpty() || fields().isUsed();
  }

  private String listed() {
    return form.text(LISTED);
  }

  List<FieldError> validate() {
    boolean named = !fields().read().name().isEmpty();
    if (named == !listed().isEmpty()) {
      return List.of(
          FieldError.input(LISTED, "Select an organisation or enter a new one, but not both"));
    }
    return named ? fields().contact().validate() : fields().contact().validateRequired();
  }

  List<FieldError> atControls(List<Reason> reasons) {
    return fields().atControls(reasons);
  }

  OrganisationCommand command(boolean handOver) {
    Optional<NewContact> contact = fields().contact().read();
    return listed().isEmpty()
        ? new OrganisationCommand.AddOrganisation(fields().read(), contact, handOver)
        : new OrganisationCommand.AddContact(listed(), contact.orElseThrow(), handOver);
  }

  /** Returns the form with these inputs emptied, and everything else as it was typed. */
  FormData cleared() {
    FormData rest = form;
    for (String part : form.after(PREFIX)) {
      rest = rest.with(PREFIX + part, "");
    }
    return rest;
  }
}
