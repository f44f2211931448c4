package org.candour.engine.participants;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.Authority;

/** The decisions about access to a case that one person may take. */
public record AccessManagementRights(
    Framework framework, Authority authority, Assessment now, PersonId person) {

  /**
   * Returns whether the person decides access requests, as the business unit or as named by the
   * framework.
   */
  public boolean decidesRequests() {
    return isBusinessUnit() || framework.access().answeredBy().stream().anyMatch(this::holds);
  }

  /**
   * Returns the body with whose other members the person must decide jointly, or empty if there is
   * none.
   */
  public Optional<Owner.OfBody> jointBody() {
    List<Owner> owners =
        isBusinessUnit()
            ? List.of()
            : framework.access().answeredBy().stream().filter(this::holds).toList();
    return owners.stream().allMatch(Owner.OfBody.class::isInstance)
        ? owners.stream().map(Owner.OfBody.class::cast).findFirst()
        : Optional.empty();
  }

  /**
   * Returns whether the person may declare a conflict of interest for others. The business unit and
   * chairs in the case may.
   */
  public boolean canDeclareConflicts() {
    return isBusinessUnit() || chairs();
  }

  /**
   * Returns the agencies whose representatives the person may name: those they are the contact for,
   * or all for the business unit.
   */
  public Set<String> managedAgencies(CaseFile caseFile) {
    return new CaseParticipants(caseFile, now)
        .agencies().keySet().stream()
            .filter(agency -> isBusinessUnit() || isContact(person, agency, authority, caseFile))
            .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns whether a person is an agency's contact in a case, or a stand-in while none is set.
   * Holders of the policy's contact post take precedence over others with access.
   */
  public static boolean isContact(
      PersonId person, String agency, Authority authority, CaseFile caseFile) {
    if (!authority.represents(person, agency)) {
      return false;
    }
    Set<PersonId> standIns = new AgencyStandIns(authority).contacts(agency);
    return AccessRecord.of(caseFile.journal())
        .representativesOf(agency)
        .contact()
        .map(person::equals)
        .orElseGet(() -> standIns.isEmpty() || standIns.contains(person));
  }

  private boolean isBusinessUnit() {
    return authority.isBusinessUnit(person);
  }

  private boolean holds(Owner owner) {
    return owner.isHeldBy(person, authority.day(), authority.seats(framework, now.facts()));
  }

  /** Whether they chair a body that the case has come to, for a decision, endorsement or duty. */
  private boolean chairs() {
    return now.reviews().stream()
        .flatMap(review -> review.steps().stream())
        .filter(CaseParticipants::isActive)
        .flatMap(step -> step.step().owner().bodyId().stream())
        .distinct()
        .anyMatch(body -> holds(new Owner.ChairOf(body, body)));
  }
}
