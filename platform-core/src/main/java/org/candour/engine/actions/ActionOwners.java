package org.candour.engine.actions;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.AgencyStandIns;
import org.candour.engine.validation.Authority;

/**
 * Determines who has access to an action without access to its case: the named assignee and the
 * holders of the policy's contact post at its agency. If that post is vacant, everyone with a role
 * at the agency has access.
 */
public record ActionOwners(Authority authority, Set<PersonId> excluded) {

  /** Creates the owners for a case, as of the authority's instant. */
  public static ActionOwners of(CaseFile caseFile, Authority authority) {
    return new ActionOwners(authority, AccessRecord.of(caseFile.journal()).excluded().keySet());
  }

  /** Returns whether the person has access to the action. */
  public boolean includes(PersonId person, ActionStatus action) {
    return !excluded.contains(person)
        && (isDefaultOwner(person, action.agency())
            || (authority.represents(person, action.agency())
                && action.person().filter(person::equals).isPresent()));
  }

  /**
   * Returns whether the action is assigned to this person. If it has a named assignee, it is theirs
   * alone until they leave the agency or are excluded.
   *
   * @param hasCaseAccess whether the person has access to the case
   */
  public boolean isAssignedTo(PersonId person, ActionStatus action, boolean hasCaseAccess) {
    return !excluded.contains(person)
        && authority.represents(person, action.agency())
        && assignee(action)
            .map(person::equals)
            .orElseGet(() -> hasCaseAccess || isDefaultOwner(person, action.agency()));
  }

  /**
   * Returns the person who is named as the action's owner, unless they have left its agency or are
   * excluded from its case.
   */
  public Optional<PersonId> assignee(ActionStatus action) {
    return action
        .person()
        .filter(named -> authority.represents(named, action.agency()) && !excluded.contains(named));
  }

  /** Returns those who have left an agency. Their actions pass to the agency as a whole. */
  public Set<PersonId> leavers(String agency) {
    return authority.appointments().all().stream()
        .filter(appointment -> appointment.agency().equals(agency))
        .map(Appointment::person)
        .filter(person -> !authority.represents(person, agency))
        .collect(Collectors.toSet());
  }

  /** Returns whether the person is responsible for an agency's actions without being named. */
  public boolean isDefaultOwner(PersonId person, String agency) {
    if (!authority.represents(person, agency)) {
      return false;
    }
    Set<PersonId> contacts = new AgencyStandIns(authority).contacts(agency);
    return contacts.isEmpty() || contacts.contains(person);
  }
}
