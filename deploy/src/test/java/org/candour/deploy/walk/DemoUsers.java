package org.candour.deploy.walk;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.deploy.launch.FrontDoor;

/** The demo's accounts, each signed in once. Only these can sign in without a provider. */
final class DemoUsers {
  private final FrontDoor door;
  private final Map<String, Somebody> signedIn = new HashMap<>();

  DemoUsers(FrontDoor door) {
    this.door = door;
  }

  Somebody signedIn(String person) {
    return signedIn.computeIfAbsent(
        person, id -> Somebody.signedIn(door, new Browser(), id, new FrontDoor.Person("", id)));
  }

  /**
   * An account with no appointment in the partnership. Each partnership starts at a different one,
   * so that no account reaches a rate limit.
   */
  String strangerTo(String partnership, Set<String> taken) {
    List<FrontDoor.Person> people = new ArrayList<>(door.people());
    Collections.rotate(people, partnership.hashCode());
    return people.stream()
        .map(FrontDoor.Person::id)
        .filter(id -> !taken.contains(id) && !isOfTheService(id))
        .filter(id -> !people.contains(new FrontDoor.Person(partnership, id)))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isOfTheService(String person) {
    return person.equals(CanaryScenarios.OPERATOR_ID) || person.equals(CanaryScenarios.FOUNDER_ID);
  }
}
