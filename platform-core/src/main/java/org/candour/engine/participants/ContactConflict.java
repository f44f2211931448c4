package org.candour.engine.participants;

import java.util.List;
import java.util.Set;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.Authority;

/**
 * A return that is outstanding, or has an unanswered question, and whose contact has a conflict of
 * interest and has not been replaced.
 */
public record ContactConflict(AgencyReturn of, PersonId person) {

  /** Returns the returns in a case for which the business unit has to name another contact. */
  public static List<ContactConflict> in(CaseFile caseFile, Assessment assessment) {
    Set<PersonId> conflicted = AccessRecord.of(caseFile.journal()).conflicts().keySet();
    if (conflicted.isEmpty()) {
      return List.of();
    }
    Authority authority = caseFile.authorityAt(assessment.about());
    return AgencyReturn.in(assessment).stream()
        .filter(owed -> owed.needsContact(caseFile.journal(), assessment))
        .flatMap(
            owed ->
                conflicted.stream()
                    .filter(person -> authority.partnershipWidePost(person).isEmpty())
                    .filter(
                        person ->
                            AccessManagementRights.isContact(
                                person, owed.agency(), authority, caseFile))
                    .map(person -> new ContactConflict(owed, person)))
        .toList();
  }
}
