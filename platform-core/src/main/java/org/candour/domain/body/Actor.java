package org.candour.domain.body;

import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * The person who performs an action and the capacity in which they act: a post, a seat or a role in
 * the partnership's team.
 */
@Stored
public record Actor(PersonId person, String capacity) {
  /** The author of the entries that the service writes itself. It can read no case. */
  public static final Actor SERVICE =
      new Actor(new PersonId("operator of the service"), "Operator of the service");

  /**
   * The service, when a restore repeats a protection that a person had set. It differs from {@link
   * #SERVICE}, so that the protection is not taken for a copy.
   */
  public static final Actor RESTORE = new Actor(SERVICE.person(), "Restore from a backup");
}
