package org.candour.engine.people;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * Maps accounts to the people of one partnership. A person's id is the id of their first account,
 * so only those who have moved to another are listed.
 *
 * <p>The mapping belongs to the partnership, so that one business unit cannot give an account
 * access to a person's roles elsewhere.
 *
 * @param byPerson the current account of each person who has moved
 */
public record PersonAccounts(Map<PersonId, PersonId> byPerson) {
  /** Contains a space, so no person has an id that starts with it. */
  private static final String REPLACED = "replaced ";

  public PersonAccounts {
    byPerson = Map.copyOf(byPerson);
  }

  /** Returns the account that a person signs in with. */
  public PersonId accountOf(PersonId person) {
    return byPerson.getOrDefault(person, person);
  }

  /** Returns who an account acts as. A replaced account gets an id that can hold no role. */
  public PersonId personOf(PersonId account) {
    if (byPerson.containsKey(account)) {
      String marked = REPLACED + account.value();
      return new PersonId(marked.substring(0, Math.min(marked.length(), PersonId.LONGEST)));
    }
    return movedTo(account).orElse(account);
  }

  /** Returns the person who has moved to this account, if any. */
  Optional<PersonId> movedTo(PersonId account) {
    return byPerson.entrySet().stream()
        .filter(link -> link.getValue().equals(account))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns whether {@link #personOf} gave this id to a replaced account. */
  static boolean isReplaced(PersonId person) {
    return person.value().startsWith(REPLACED);
  }
}
