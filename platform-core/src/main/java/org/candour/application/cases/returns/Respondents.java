package org.candour.application.cases.returns;

import java.util.List;
import java.util.Optional;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.domain.body.Organisation;

/**
 * Who can respond for an agency in a case.
 *
 * @param people those with access to the case, starting with its contact for the case
 * @param invitees those who will have access once they accept their invitation
 * @param organisation its directory entry, if it is a named organisation
 * @param conflicted the names of its contacts who have a conflict of interest and have not been
 *     replaced
 */
public record Respondents(
    List<OrganisationContact> people,
    List<OrganisationContact> invitees,
    Optional<Organisation> organisation,
    List<String> conflicted) {
  /** An agency with no contacts. */
  public static final Respondents NONE =
      new Respondents(List.of(), List.of(), Optional.empty(), List.of());

  public Respondents {
    people = List.copyOf(people);
    invitees = List.copyOf(invitees);
    conflicted = List.copyOf(conflicted);
  }

  public Optional<String> mailbox() {
    return organisation.flatMap(Organisation::mailbox);
  }

  /** Returns whether a person who can respond, now or once they accept, has an email address. */
  public boolean hasEmailContact() {
    return !invitees.isEmpty() || people.stream().anyMatch(person -> person.address().isPresent());
  }
}
