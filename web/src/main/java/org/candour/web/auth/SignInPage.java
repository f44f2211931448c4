package org.candour.web.auth;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.http.DemoSignIns.Person;

/**
 * View model for the sign-in page: the demo users by partnership and the URL to return to.
 *
 * @param broker whether sign-in through an OIDC provider is configured
 */
public record SignInPage(List<Group> groups, String to, boolean broker) {
  /** The demo users of one partnership. */
  public record Group(String id, String name, List<Person> people) {}

  static SignInPage of(List<Person> people, String to, boolean broker) {
    Map<String, List<Person>> byPartnership =
        people.stream()
            .collect(
                Collectors.groupingBy(
                    Person::partnershipId, LinkedHashMap::new, Collectors.toList()));
    return new SignInPage(
        byPartnership.values().stream()
            .map(
                persons ->
                    new Group(
                        persons.get(0).partnershipId(), persons.get(0).partnershipName(), persons))
            .toList(),
        to,
        broker);
  }
}
