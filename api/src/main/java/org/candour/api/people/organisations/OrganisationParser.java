package org.candour.api.people.organisations;

import java.util.Optional;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.OrganisationDetails;

/** Reads organisations and contacts from requests. Validation errors are collected in the form. */
public final class OrganisationParser {
  private OrganisationParser() {}

  public static OrganisationDetails details(JsonRequest json) {
    return new OrganisationDetails(
        json.optionalText("agency").orElse(""),
        json.text("name"),
        json.optionalText("location").orElse(""),
        json.optionalText("mailbox"),
        json.optionalText("telephone"));
  }

  public static NewContact contact(JsonRequest json) {
    return new NewContact(json.text("name"), json.text("address"), json.optionalText("telephone"));
  }

  /** Reads the optional {@code contact} object. */
  public static Optional<NewContact> optionalContact(JsonRequest json) {
    return json.optionalObject("contact", OrganisationParser::contact);
  }
}
