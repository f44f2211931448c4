package org.candour.application.common.request;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * A member of the business unit who leads a case or has a task, as they stand today.
 *
 * @param absence present while they are recorded as away
 */
public record Officer(PersonId person, String name, Optional<Absence> absence) {
  /**
   * A period away.
   *
   * @param cover empty unless their cover is in the unit, is at work and can open the case
   */
  public record Absence(LocalDate until, Optional<Officer> cover) {}

  public Optional<Officer> cover() {
    return absence.flatMap(Absence::cover);
  }

  /** Returns who does their work today; empty if they are away with no cover. */
  public Optional<PersonId> atWork() {
    return absence.isEmpty() ? Optional.of(person) : cover().map(Officer::person);
  }

  /**
   * Whether their work is also this member's: as themselves, as cover, or because no one covers.
   */
  public boolean sharesWorkWith(PersonId member) {
    return person.equals(member) || atWork().map(member::equals).orElse(true);
  }

  public boolean isCoveredBy(PersonId member) {
    return cover().filter(cover -> cover.person().equals(member)).isPresent();
  }
}
