package org.candour.engine.people;

import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Organisation;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.ValidationResult;

/** Validates changes to the directory of named organisations. */
record OrganisationValidator(PeopleContext context, ValidationResult result) {

  void validate(OrganisationEvent.OrganisationRecorded event) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can change the directory of organisations.")
              .withRemedy("Ask the business unit to make the change."));
      return;
    }
    Organisation proposed = Directory.toOrganisation(event);
    Directory directory = Directory.in(context.people().journal());
    validateAgency(proposed, directory);
    validateName(proposed, directory);
    if (proposed.mailbox().filter(address -> !WorkEmailAddress.isValid(address)).isPresent()) {
      result.addViolation(Reason.input("mailbox", WorkEmailAddress.WRONG));
    }
    if (proposed
        .telephone()
        .filter(number -> !ContactDetails.isTelephoneNumber(number))
        .isPresent()) {
      result.addViolation(
          Reason.input("telephone", "Enter a telephone number, like 01632 960 001."));
    }
  }

  /** An organisation may stay under an agency that a later policy version has removed. */
  private void validateAgency(Organisation proposed, Directory directory) {
    boolean unchanged =
        directory
            .find(proposed.id())
            .filter(was -> was.agency().equals(proposed.agency()))
            .isPresent();
    if (!unchanged
        && !proposed.agency().isEmpty()
        && context.framework().policyAgencies().stream()
            .noneMatch(agency -> agency.id().equals(proposed.agency()))) {
      result.addViolation(Reason.input("agency", "Select the agency that it comes under."));
    }
  }

  private void validateName(Organisation proposed, Directory directory) {
    if (proposed.name().isBlank()) {
      result.addViolation(Reason.input("name", "Enter the name of the organisation."));
    } else if (proposed.name().length() > Organisation.MAX_NAME_LENGTH) {
      result.addViolation(
          Reason.input(
              "name",
              "The name must be " + Organisation.MAX_NAME_LENGTH + " characters or fewer."));
    } else if (proposed.location().length() > Organisation.MAX_LOCATION_LENGTH) {
      result.addViolation(
          Reason.input(
              "location",
              "The town or postcode must be "
                  + Organisation.MAX_LOCATION_LENGTH
                  + " characters or fewer."));
    } else {
      String key = Organisation.nameKey(proposed.displayName());
      Stream.concat(context.framework().policyAgencies().stream(), directory.asAgencies().stream())
          .filter(other -> !other.id().equals(proposed.id()))
          .filter(other -> Organisation.nameKey(other.name()).equals(key))
          .findFirst()
          .ifPresent(other -> result.addViolation(duplicate(other, directory)));
    }
  }

  private static Reason duplicate(Agency other, Directory directory) {
    boolean archived = directory.find(other.id()).filter(Organisation::archived).isPresent();
    return Reason.input(
        "location",
        other.name()
            + (archived ? " is archived in the directory." : " is already in the directory.")
            + " If this is a different organisation, enter a town or postcode that tells them"
            + " apart.");
  }
}
