package org.candour.web.people.auth;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.http.DemoSignIns.Person;
import org.candour.http.DemoSignIns.Role;

/**
 * View model for the sign-in page: the demo users by partnership and the URL to return to.
 *
 * @param oidcConfigured whether sign-in through an OIDC provider is configured
 */
public record SignInPage(
    List<Card> cards,
    List<RulesComparison> rules,
    List<Group> groups,
    String to,
    boolean oidcConfigured) {
  /** The demo users of one partnership. */
  public record Group(String id, String name, List<Person> people) {}

  /** A role to try, and the demo user who has it. */
  public record Card(Role role, Person person) {
    public String firstName() {
      return person.name().split(" ", 2)[0];
    }

    public String surname() {
      return person.name().substring(firstName().length());
    }
  }

  /** Returns the number of demo users, counting one who serves several partnerships once. */
  public long userCount() {
    return groups.stream()
        .flatMap(group -> group.people().stream())
        .map(Person::id)
        .distinct()
        .count();
  }

  private static Stream<Card> card(Role role, List<Person> people) {
    return people.stream()
        .filter(
            person ->
                person.id().equals(role.personId())
                    && person.partnershipId().equals(role.partnershipId()))
        .map(person -> new Card(role, person));
  }

  static SignInPage of(
      List<Person> people,
      List<Role> roles,
      List<Framework> frameworks,
      String to,
      boolean broker) {
    Map<String, List<Person>> byPartnership =
        people.stream()
            .collect(
                Collectors.groupingBy(
                    Person::partnershipId, LinkedHashMap::new, Collectors.toList()));
    return new SignInPage(
        roles.stream().flatMap(role -> card(role, people)).toList(),
        frameworks.stream().flatMap(framework -> RulesComparison.of(framework).stream()).toList(),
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
