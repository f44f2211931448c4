package org.candour.application.people.organisations;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.candour.application.common.command.ImportOrganisations;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportTarget;

/** The directory as the target of an import. */
record DirectoryTarget(DirectoryView directory, LocalDate today)
    implements ImportTarget<ImportOrganisations.Item> {
  static final String NAME = "name";
  static final String LOCATION = "location";
  static final String AGENCY = "agency";
  static final String MAILBOX = "mailbox";
  static final String TELEPHONE = "telephone";
  static final String CONTACT_NAME = "contact-name";
  static final String CONTACT_EMAIL = "contact-email";
  static final String CONTACT_TELEPHONE = "contact-telephone";
  static final ImportColumn STATUS =
      ImportColumn.optional(
              "status",
              "Open or closed",
              "establishment status",
              "organisation status",
              "school status",
              "practice status",
              "location status",
              "registration status",
              "provider status",
              "status code",
              "open closed",
              "open",
              "active")
          .withValues(new ImportOption("open", "Open"), new ImportOption("closed", "Closed"));
  static final ImportColumn CLOSED_ON =
      ImportColumn.optional(
          "closed-on",
          "Date closed",
          "close date",
          "closed date",
          "closing date",
          "closure date",
          "deregistration date",
          "end date");

  /** Off by default, because a contact is emailed and can then read the organisation's requests. */
  static final String INVITE_CONTACTS = "invite-contacts";

  @Override
  public List<ImportColumn> columns() {
    List<ImportOption> agencies =
        directory.caller().framework().policyAgencies().stream()
            .map(agency -> new ImportOption(agency.id(), agency.name()))
            .toList();
    return List.of(
        new ImportColumn(
            NAME,
            "Name",
            true,
            List.of(
                "organisation",
                "organisation name",
                "organization",
                "establishment name",
                "establishment",
                "school",
                "school name",
                "practice",
                "practice name",
                "surgery",
                "provider",
                "provider name",
                "setting",
                "setting name",
                "name of *"),
            false,
            List.of()),
        ImportColumn.optional(LOCATION, "Town or postcode", "town", "postcode", "locality", "area"),
        new ImportColumn(
            AGENCY, "Comes under", false, List.of("sector", "type", "category"), false, agencies),
        ImportColumn.optional(
            MAILBOX,
            "Team mailbox",
            "email",
            "email address",
            "safeguarding email",
            "office email",
            "main email",
            "school email"),
        ImportColumn.optional(
            TELEPHONE,
            "Main telephone number",
            "telephone number",
            "telephone num",
            "phone",
            "phone number",
            "tel",
            "tel no"),
        ImportColumn.optional(
            CONTACT_NAME,
            "Contact’s name",
            "contact",
            "safeguarding lead",
            "designated safeguarding lead",
            "dsl",
            "dsl name"),
        ImportColumn.optional(
            CONTACT_EMAIL,
            "Contact’s email address",
            "contact email address",
            "safeguarding lead email",
            "dsl email"),
        ImportColumn.optional(
            CONTACT_TELEPHONE,
            "Contact’s telephone number",
            "contact phone",
            "dsl phone",
            "mobile"),
        STATUS,
        CLOSED_ON);
  }

  @Override
  public List<ImportOption> options() {
    return List.of(
        new ImportOption(
            INVITE_CONTACTS, "Add the contacts too, and invite those without an account"));
  }

  @Override
  public RowParser<ImportOrganisations.Item> parser(Set<String> options) {
    return new DirectoryRowParser(directory, options.contains(INVITE_CONTACTS), today);
  }

  @Override
  public boolean grantsAccess(ImportOrganisations.Item item) {
    return item.contact().isPresent();
  }

  @Override
  public List<String> headings() {
    return List.of("Organisation", "Comes under", "Team mailbox", "Telephone", "Contact");
  }

  @Override
  public List<String> describe(ImportOrganisations.Item item) {
    OrganisationDetails details = item.details();
    return List.of(
        details.displayName(),
        directory.caller().framework().register().agencyName(details.agency()),
        details.mailbox().orElse(""),
        details.telephone().orElse(""),
        item.contact().map(DirectoryTarget::describe).orElse(""));
  }

  private static String describe(NewContact contact) {
    return contact.name()
        + ", "
        + contact.address()
        + contact.telephone().map(n -> ", " + n).orElse("");
  }

  @Override
  public boolean mayGrantAccess(Set<String> options) {
    return options.contains(INVITE_CONTACTS);
  }
}
