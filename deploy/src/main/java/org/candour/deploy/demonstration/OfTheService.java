package org.candour.deploy.demonstration;

import java.util.List;
import java.util.stream.StreamSupport;
import org.candour.edge.SignIns.Person;

/** Demo users who belong to no bundled partnership: an operator and a newcomer. */
final class OfTheService {
  private static final String GROUP = "service";

  private OfTheService() {}

  /** Returns them in data file order. */
  static List<Person> all() {
    return StreamSupport.stream(Data.read("service").spliterator(), false)
        .map(
            one ->
                new Person(
                    one.path("id").asText(),
                    one.path("name").asText(),
                    one.path("post").asText(),
                    GROUP,
                    "The service itself"))
        .toList();
  }
}
