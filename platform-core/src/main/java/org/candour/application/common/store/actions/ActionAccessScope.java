package org.candour.application.common.store.actions;

import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import org.candour.domain.tenancy.PersonId;

/**
 * Restricts a list of actions to one person: all actions in cases they have access to, plus their
 * own actions in other cases.
 *
 * @param everyCase whether the person has access to every case they are not excluded from
 * @param parties the codes of the parties through which they have access to other cases
 * @param agencies the agencies that they represent
 * @param answers those agencies for which they are responsible without being named
 * @param leavers for each of their agencies, the people who have left it
 */
public record ActionAccessScope(
    PersonId person,
    boolean everyCase,
    Set<String> parties,
    LocalDate day,
    Set<String> agencies,
    Set<String> answers,
    Map<String, Set<PersonId>> leavers) {
  public ActionAccessScope {
    parties = Set.copyOf(parties);
    agencies = Set.copyOf(agencies);
    answers = Set.copyOf(answers);
    leavers = Map.copyOf(leavers);
  }
}
