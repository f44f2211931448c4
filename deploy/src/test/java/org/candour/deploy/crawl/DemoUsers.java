package org.candour.deploy.crawl;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.deploy.launch.DemoSignInClient;

/** The demo's accounts, each signed in once. Only these can sign in without a provider. */
final class DemoUsers {
  private final DemoSignInClient door;
  private final Map<String, CrawlUser> signedIn = new HashMap<>();
  private final Set<DemoSignInClient.Person> castAlready = new HashSet<>();

  DemoUsers(DemoSignInClient door) {
    this.door = door;
  }

  synchronized CrawlUser signedIn(String person) {
    return signedIn.computeIfAbsent(
        person,
        id ->
            CrawlUser.signedIn(
                door, new SharedCookieJar(), id, new DemoSignInClient.Person("", id)));
  }

  CrawlUser visitor() {
    return CrawlUser.notSignedIn(door, new SharedCookieJar());
  }

  /**
   * An account with no appointment in the partnership, also from another scenario. Each partnership
   * starts at a different one, so that no account reaches a rate limit.
   */
  String strangerTo(String partnership, Set<String> taken) {
    List<DemoSignInClient.Person> people = new ArrayList<>(door.people());
    Collections.rotate(people, partnership.hashCode());
    if (partnership.equals("mk-together")) {
      // The isolation crawl may come next, and needs Dudley's and Kent's people to be strangers
      // here.
      people.sort(Comparator.comparing(person -> !person.partnership().equals("stockport")));
    }
    String stranger =
        people.stream()
            .map(DemoSignInClient.Person::id)
            .filter(id -> !taken.contains(id) && !isOfTheService(id))
            .filter(id -> !people.contains(new DemoSignInClient.Person(partnership, id)))
            .filter(id -> !castAlready.contains(new DemoSignInClient.Person(partnership, id)))
            .findFirst()
            .orElseThrow();
    castAlready.add(new DemoSignInClient.Person(partnership, stranger));
    return stranger;
  }

  private static boolean isOfTheService(String person) {
    return person.equals(CanaryScenarios.OPERATOR_ID) || person.equals(CanaryScenarios.FOUNDER_ID);
  }
}
