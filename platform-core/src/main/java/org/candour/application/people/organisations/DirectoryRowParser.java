package org.candour.application.people.organisations;

import static org.candour.application.common.imports.ContactCells.email;
import static org.candour.application.common.imports.ContactCells.telephone;
import static org.candour.application.common.imports.ImportRow.quote;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.ImportOrganisations.Item;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.imports.ImportTarget;
import org.candour.application.common.imports.RowStatus;
import org.candour.domain.body.Organisation;
import org.candour.domain.form.FieldKind;

/**
 * Parses the rows of one file into organisations and contacts. An import never changes the details
 * of an organisation that is already listed.
 */
final class DirectoryRowParser implements ImportTarget.RowParser<Item> {
  private static final int MAX_ROWS = 1_000;

  /** Each contact is enrolled separately, which takes much longer than adding an organisation. */
  private static final int MAX_CONTACTS = 50;

  private final boolean withContacts;
  private final RowStatus status;

  /** The organisations in the directory and in earlier rows, by name key. */
  private final Map<String, OrganisationDetails> known = new HashMap<>();

  private final Set<String> listed = new HashSet<>();
  private final Map<String, String> unavailable = new HashMap<>();
  private final Set<List<String>> knownContacts = new HashSet<>();
  private int contacts;

  DirectoryRowParser(DirectoryView directory, boolean withContacts, LocalDate today) {
    this.status = new RowStatus(DirectoryTarget.STATUS, DirectoryTarget.CLOSED_ON, today);
    this.withContacts = withContacts;
    directory
        .caller()
        .framework()
        .policyAgencies()
        .forEach(
            agency ->
                unavailable.put(
                    Organisation.nameKey(agency.name()), "Already an agency in the policy."));
    for (Organisation existing : directory.organisations()) {
      String key = Organisation.nameKey(existing.displayName());
      listed.add(key);
      known.put(
          key,
          new OrganisationDetails(
              existing.agency(),
              existing.name(),
              existing.location(),
              existing.mailbox(),
              existing.telephone()));
      if (existing.archived()) {
        unavailable.put(key, "Archived in the directory. Restore it there if you need it.");
      }
      directory.contactsOf(existing.id()).stream()
          .flatMap(contact -> contact.address().stream())
          .forEach(address -> knownContacts.add(contactKey(key, address)));
    }
  }

  private static List<String> contactKey(String organisation, String address) {
    return List.of(organisation, address.toLowerCase(Locale.ROOT));
  }

  @Override
  public Optional<Item> parse(ImportRow row) {
    status.check(row);
    if (row.isRejected()) {
      return Optional.empty();
    }
    OrganisationDetails details =
        new OrganisationDetails(
            row.value(DirectoryTarget.AGENCY).orElse(""),
            limited(row, DirectoryTarget.NAME, Organisation.MAX_NAME_LENGTH),
            limited(row, DirectoryTarget.LOCATION, Organisation.MAX_LOCATION_LENGTH),
            email(row, DirectoryTarget.MAILBOX),
            telephone(row, DirectoryTarget.TELEPHONE));
    String key = Organisation.nameKey(details.displayName());
    if (Organisation.nameKey(row.line(DirectoryTarget.NAME)).isEmpty()) {
      row.reject(DirectoryTarget.NAME, "The name is empty.");
    } else if (unavailable.containsKey(key)) {
      return row.reject(unavailable.get(key));
    } else if (details.agency().isEmpty() && !known.containsKey(key)) {
      row.reject("Select the agency that it comes under.");
    }
    Optional<NewContact> contact =
        contact(row).filter(found -> !knownContacts.contains(contactKey(key, found.address())));
    if (row.isRejected()) {
      return Optional.empty();
    }
    if (contact.isPresent() && contacts >= MAX_CONTACTS) {
      return row.reject(
          "One import adds up to "
              + MAX_CONTACTS
              + " contacts. Import the same file again for the rest.");
    }
    OrganisationDetails earlier = known.putIfAbsent(key, details);
    if (earlier != null) {
      String repeat = repeat(key, earlier, details);
      if (contact.isEmpty()) {
        return row.reject(repeat);
      }
      row.note(repeat + " Only the contact is added.");
    }
    contact.ifPresent(
        found -> {
          knownContacts.add(contactKey(key, found.address()));
          contacts++;
        });
    return Optional.of(new Item(earlier == null ? details : earlier, contact));
  }

  private String repeat(String key, OrganisationDetails earlier, OrganisationDetails details) {
    boolean differs =
        (details.mailbox().isPresent() && !details.mailbox().equals(earlier.mailbox()))
            || (details.telephone().isPresent()
                && !details.telephone().equals(earlier.telephone()));
    return (listed.contains(key) ? "Already in the directory" : "Already in an earlier row")
        + (differs
            ? ", with other details, which are kept. If this is a different organisation, give a"
                + " town or postcode that tells them apart."
            : ".");
  }

  private Optional<NewContact> contact(ImportRow row) {
    if (row.line(DirectoryTarget.CONTACT_NAME).isEmpty()
        && row.line(DirectoryTarget.CONTACT_EMAIL).isEmpty()) {
      return Optional.empty();
    }
    if (!withContacts) {
      row.note("The contact is not added, because “Add the contacts too” is not selected.");
      return Optional.empty();
    }
    String name = limited(row, DirectoryTarget.CONTACT_NAME, FieldKind.LONGEST_TEXT);
    Optional<String> address = email(row, DirectoryTarget.CONTACT_EMAIL);
    if (name.isEmpty() || address.isEmpty()) {
      row.note("The contact is not added, because it needs both a name and an email address.");
      return Optional.empty();
    }
    return Optional.of(
        new NewContact(name, address.get(), telephone(row, DirectoryTarget.CONTACT_TELEPHONE)));
  }

  private static String limited(ImportRow row, String column, int length) {
    String text = row.line(column);
    if (text.length() > length) {
      row.discard(column, quote(text) + " must be " + length + " characters or fewer.");
      return "";
    }
    return text;
  }

  @Override
  public Optional<String> problem(List<Item> taken) {
    return taken.size() <= MAX_ROWS
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.UK,
                "This would add %,d organisations, and the limit for one import is %,d. Leave out"
                    + " those that are not in your area, or split the file.",
                taken.size(),
                MAX_ROWS));
  }
}
