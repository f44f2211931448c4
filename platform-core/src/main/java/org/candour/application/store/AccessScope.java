package org.candour.application.store;

import java.time.LocalDate;
import java.util.Set;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.AccessProfile;

/**
 * Whose list it is: only cases that open for this person on this day are in it. There is no list of
 * cases for nobody.
 *
 * @param everyCase whether they open every case that is not kept from them
 * @param parties the codes of the parties they are of, as {@link org.candour.engine.access.Parties}
 *     has them
 * @param owes the codes under which they owe tasks. Of a review that they do not read in full, a
 *     list shows only these deadlines
 */
public record AccessScope(
    PersonId person, boolean everyCase, Set<String> parties, LocalDate day, Set<String> owes) {
  public AccessScope {
    parties = Set.copyOf(parties);
    owes = Set.copyOf(owes);
  }

  /** For a list that shows no deadlines. */
  public AccessScope(PersonId person, boolean everyCase, Set<String> parties, LocalDate day) {
    this(person, everyCase, parties, day, Set.of());
  }

  public AccessScope owing(Set<String> codes) {
    return new AccessScope(person, everyCase, parties, day, codes);
  }

  public static AccessScope of(AccessProfile standing) {
    return new AccessScope(
        standing.person(), standing.everyCase().isPresent(), standing.parties(), standing.day());
  }
}
