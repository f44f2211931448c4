package org.candour.http;

import java.util.List;
import java.util.Optional;
import org.candour.domain.framework.Framework;

/** The demo users that a visitor can sign in as. There are none outside a demo installation. */
public interface DemoSignIns {
  /** Returns whether this is a demo installation. */
  boolean demonstration();

  /** Lists the demo users by partnership; empty outside a demo. */
  List<Person> people();

  /** Lists the roles that a visitor is invited to try first; empty outside a demo. */
  List<Role> roles();

  /**
   * A role to try.
   *
   * @param waiting the work that is waiting, as the rest of a sentence that starts with the name
   * @param picture the name of the illustration on its card
   * @param opens where its card leads, for {@link #startingPage}; empty for the person's home page
   */
  record Role(
      String title,
      String personId,
      String partnershipId,
      String waiting,
      String picture,
      String opens) {}

  /** Returns the path of the page that a role's card opens, having made it ready if need be. */
  Optional<String> startingPage(Role role);

  /** Lists the policies of the bundled partnerships, as they are now; empty outside a demo. */
  List<Framework> frameworks();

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
