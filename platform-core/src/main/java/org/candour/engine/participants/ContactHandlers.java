package org.candour.engine.participants;

import java.util.Optional;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.validation.Authority;

/**
 * Who may see and record contact with the family and practitioners: the business unit, the lead
 * family contact, the reviewer, and the holder of a role that the framework gives such a step.
 */
public record ContactHandlers(CaseFile caseFile, Assessment assessment, Authority authority) {

  public boolean includes(PersonId person) {
    return authority.isBusinessUnit(person)
        || (!authority.isScrutineer(person)
            && (isLead(person)
                || assessment.reviews().stream().anyMatch(review -> hasRoleIn(review, person))));
  }

  public boolean isLead(PersonId person) {
    return Contacts.lead(caseFile.journal()).equals(Optional.of(person));
  }

  private boolean hasRoleIn(ReviewStatus review, PersonId person) {
    ReviewRoles roles = new ReviewRoles(caseFile, review);
    return (roles.hasNamedReviewer() && roles.isReviewer(person, authority))
        || review.steps().stream()
            .filter(
                step -> step.step().items().people().isPresent() && CaseParticipants.isActive(step))
            .anyMatch(
                step ->
                    step.step().owner() instanceof Owner.HolderOf role
                        && roles.admits(role, person, authority));
  }
}
