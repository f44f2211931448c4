package org.candour.deploy.demo;

import java.util.List;
import java.util.stream.StreamSupport;
import org.candour.http.DemoSignIns.Person;

/** Demo users who belong to no bundled partnership: an operator and a newcomer. */
final class DemoServiceUsers {
  private static final String GROUP = "service";
  private static final List<Person> ALL = read();

  private DemoServiceUsers() {}

  /** Returns them in data file order. */
  static List<Person> all() {
    return ALL;
  }

  static boolean contains(String personId) {
    return ALL.stream().anyMatch(person -> person.id().equals(personId));
  }

  private static List<Person> read() {
    return StreamSupport.stream(DemoDataFiles.read("service").spliterator(), false)
        .map(
            personNode ->
                new Person(
                    personNode.path("id").asText(),
                    personNode.path("name").asText(),
                    personNode.path("post").asText(),
                    GROUP,
                    "The service itself"))
        .toList();
  }
}
