package org.candour.engine.people;

import org.candour.domain.body.Actor;
import org.candour.domain.tenancy.PersonId;

/** The authority with which the service operator restores a business unit's access. */
public final class Recovery {
  /** The author of a recovery's entries. No user can sign in with an id that contains spaces. */
  public static final Actor ACTOR =
      new Actor(
          new PersonId("operator of the service"), "Operator of the service, recovering access");

  private Recovery() {}
}
