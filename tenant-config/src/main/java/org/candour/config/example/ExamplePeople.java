package org.candour.config.example;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.body.Post;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;

/**
 * The default people in every example: one for each post, named after the post; one employee of
 * each agency, named after the agency; {@code body/seat} for each nominated seat ({@code
 * body/seat/2} for its second place); and {@code body/seat/deputy} as a seat's deputy.
 */
final class ExamplePeople {
  /** The placeholder agency of people who act for none of the partnership's agencies. */
  static final String THE_TEAM = "the-team";

  static final LocalDate LONG_AGO = LocalDate.of(2000, 1, 1);

  private static final PersonId UNKNOWN_PERSON = new PersonId("nobody at all");

  private ExamplePeople() {}

  static Appointments of(Framework framework) {
    return of(framework, List.of(), Set.of());
  }

  static Appointments of(Framework framework, Example example) {
    return of(framework, example.people(), example.absent());
  }

  private static Appointments of(
      Framework framework, List<Appointment> named, Set<String> vacantPosts) {
    List<Appointment> all = new ArrayList<>(named);
    framework
        .posts()
        .values()
        .forEach(
            post -> {
              if (!vacantPosts.contains(post.id())) {
                all.addAll(holders(post, framework));
              }
            });
    framework.agencies().keySet().forEach(id -> all.add(appointment(id, id, new WorksFor(id))));
    framework.bodies().values().stream()
        .map(Constitution::body)
        .flatMap(body -> body.seats().stream().flatMap(seat -> seated(body, seat)))
        .forEach(all::add);
    return new Appointments(all);
  }

  /**
   * Returns a post's holders. If every agency has the post, each agency's default person holds it.
   */
  private static List<Appointment> holders(Post post, Framework framework) {
    HoldsPost holdsPost = new HoldsPost(post.id());
    return post.inEvery()
        ? framework.agencies().keySet().stream().map(id -> appointment(id, id, holdsPost)).toList()
        : List.of(appointment(post.id(), post.agency().orElse(THE_TEAM), holdsPost));
  }

  private static Stream<Appointment> seated(Body body, Seat seat) {
    String agency = seat.agency().orElse(THE_TEAM);
    String person = body.id() + "/" + seat.id();
    List<Appointment> all = new ArrayList<>();
    if (seat.posts().isEmpty()) {
      HoldsSeat holding = new HoldsSeat(body.id(), seat.id());
      all.add(appointment(person, agency, holding));
      for (int number = 2; number <= seat.places(); number++) {
        all.add(appointment(person + "/" + number, agency, holding));
      }
    }
    all.add(appointment(person + "/deputy", agency, new Deputises(body.id(), seat.id())));
    return all.stream();
  }

  private static Appointment appointment(String person, String agency, Holding holding) {
    return new Appointment(person(person), agency, holding, LONG_AGO, Optional.empty());
  }

  /**
   * Returns the id for a name used in an example. An invalid name maps to a person with no
   * appointments.
   */
  static PersonId person(String name) {
    return PersonId.of(name).orElse(UNKNOWN_PERSON);
  }
}
