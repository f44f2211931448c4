package org.candour.http;

import java.util.List;
import java.util.Optional;

/** The demo users that a visitor can sign in as. There are none outside a demo installation. */
public interface DemoSignIns {
  /** Returns whether this is a demo installation. */
  boolean demonstration();

  /** Lists the demo users by partnership; empty outside a demo. */
  List<Person> people();

  /** Returns whether a visitor may sign in as this person. Always false outside a demo. */
  boolean isDemoUser(String personId);

  /**
   * Issues a REST API token for a demo user, as an OIDC provider would. Returns empty for any other
   * person.
   */
  Optional<String> tokenFor(String personId);

  /**
   * A demo user.
   *
   * @param post their role in the partnership, as text
   */
  record Person(
      String id, String name, String post, String partnershipId, String partnershipName) {}
}
