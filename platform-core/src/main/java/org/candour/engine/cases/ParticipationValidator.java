package org.candour.engine.cases;

import java.util.Set;
import org.candour.domain.journal.AccessEvent.RepresentativeAdded;
import org.candour.domain.journal.AccessEvent.RepresentativeRemoved;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessManagementRights;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.AccessRecord.Representatives;
import org.candour.engine.participants.CaseParticipants;
import org.candour.engine.validation.UnknownIds;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates changes to who represents an agency in a case. The business unit sets the agency's
 * contact, who names the others.
 */
record ParticipationValidator(CaseContext context, CaseFile caseFile, ValidationResult result) {

  void validateJoin(RepresentativeAdded takesPart) {
    if (!requireKnownAgency(takesPart.agency())) {
      return;
    }
    AccessRecord record = AccessRecord.of(caseFile.journal());
    canName(takesPart.agency(), takesPart.contact());
    if (!new CaseParticipants(caseFile, context.assessment())
        .agencies()
        .containsKey(takesPart.agency())) {
      result.addViolation(
          Reason.integrity("agency", name(takesPart.agency()) + " is not involved in this case.")
              .withRemedy("Add the agency to the review first."));
    }
    boolean invitedContact = takesPart.contact() && PersonId.isProvisional(takesPart.person());
    if (!invitedContact
        && !context.authority().represents(takesPart.person(), takesPart.agency())) {
      result.addViolation(
          Reason.integrity(
                  "person", "That person has no role with " + name(takesPart.agency()) + ".")
              .withRemedy(
                  "Select a person from that agency, or ask the business unit to give them"
                      + " a role."));
    }
    if (record.excluded().containsKey(takesPart.person())) {
      result.addViolation(
          Reason.integrity("person", "That person has a conflict of interest in this case.")
              .withRemedy("Select a different person."));
    }
    Representatives part = record.representativesOf(takesPart.agency());
    if (part.people().contains(takesPart.person())
        && (!takesPart.contact()
            || part.contact().filter(takesPart.person()::equals).isPresent())) {
      result.addViolation(
          Reason.integrity(
              "person",
              "That person already represents " + name(takesPart.agency()) + " in this case."));
    }
  }

  void validateLeave(RepresentativeRemoved takesPartNoLonger) {
    if (!requireKnownAgency(takesPartNoLonger.agency())) {
      return;
    }
    boolean named = canName(takesPartNoLonger.agency(), false);
    Representatives part =
        AccessRecord.of(caseFile.journal()).representativesOf(takesPartNoLonger.agency());
    if (!part.people().contains(takesPartNoLonger.person())) {
      result.addViolation(
          Reason.integrity(
              "person",
              "That person is not a representative of " + name(takesPartNoLonger.agency()) + "."));
    } else if (named
        && !context.isBusinessUnit()
        && part.contact().filter(takesPartNoLonger.person()::equals).isPresent()) {
      result.addViolation(
          Reason.authority("Only the business unit can set an agency’s contact.")
              .withRemedy("Ask the business unit to change the contact."));
    }
  }

  private boolean requireKnownAgency(String agency) {
    Set<String> all = context.framework().knownAgencies();
    if (!all.contains(agency)) {
      result.addViolation(UnknownIds.refusal(agency, "agency", all, "agency"));
    }
    return all.contains(agency);
  }

  private String name(String agency) {
    return context.framework().register().agencyName(agency);
  }

  /**
   * Returns whether the caller may name the agency's representatives, and records the reason if
   * not.
   */
  private boolean canName(String agency, boolean contact) {
    PersonId by = context.proposal().by().person();
    if (context.isBusinessUnit()) {
      return true;
    }
    if (contact) {
      result.addViolation(
          Reason.authority("Only the business unit can set an agency’s contact.")
              .withRemedy("Ask the business unit to set it."));
      return false;
    }
    boolean names =
        context.worksFor(agency)
            && AccessManagementRights.isContact(by, agency, context.authority(), caseFile);
    if (!names) {
      result.addViolation(
          Reason.authority(
                  "Representatives of "
                      + name(agency)
                      + " can only be changed by its contact for this case or by the business unit.")
              .withRemedy("Ask one of them to record it."));
    }
    return names;
  }
}
