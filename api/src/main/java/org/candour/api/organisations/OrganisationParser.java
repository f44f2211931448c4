package org.candour.api.organisations;

import java.util.Optional;
import org.candour.api.json.JsonRequest;
import org.candour.application.command.NewContact;
import org.candour.application.command.OrganisationDetails;

/** Reads organisations and contacts from requests. Validation errors are collected in the form. */
public final class OrganisationParser {
  private OrganisationParser() {}

  public static OrganisationDetails details(JsonRequest form) {
    return new OrganisationDetails(
        form.text("agency"),
        form.text("name"),
        form.optionalText("location").orElse(""),
        form.optionalText("mailbox"),
        form.optionalText("telephone"));
  }

  public static NewContact contact(JsonRequest form) {
    return new NewContact(form.text("name"), form.text("address"), form.optionalText("telephone"));
  }

  /** Reads the optional {@code contact} object. */
  public static Optional<NewContact> optionalContact(JsonRequest form) {
    return form.optionalObject("contact", OrganisationParser::contact);
  }
}
