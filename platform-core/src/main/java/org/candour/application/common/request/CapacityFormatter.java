package org.candour.application.common.request;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Actor;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;

/** Describes the capacity in which a person acts, from their appointments on a day. */
public final class CapacityFormatter {
  private CapacityFormatter() {}

  static List<String> all(
      PersonId person, PartnershipData data, Framework framework, LocalDate day) {
    return all(data.appointments().heldBy(person, day), framework);
  }

  /** Returns each post or seat or, if there are none, the person's agencies. */
  static List<String> all(List<Appointment> held, Framework framework) {
    List<String> posts = held.stream().flatMap(a -> post(a, framework)).distinct().toList();
    return posts.isEmpty()
        ? held.stream().map(a -> framework.register().agencyName(a.agency())).distinct().toList()
        : posts;
  }

  public static String of(
      PersonId person, PartnershipData data, Framework framework, LocalDate day) {
    return all(person, data, framework, day).stream().findFirst().orElse("no role");
  }

  /** Returns the capacity to print for outsiders. A seat gives way to a post or else an agency. */
  public static String forOutsiders(
      Actor actor, PartnershipData data, Framework framework, LocalDate day) {
    List<Appointment> held = data.appointments().heldBy(actor.person(), day);
    Optional<Appointment> seat =
        held.stream()
            .filter(
                appointment ->
                    appointment.holding() instanceof HoldsSeat
                        || appointment.holding() instanceof Deputises)
            .filter(appointment -> post(appointment, framework).anyMatch(actor.capacity()::equals))
            .findFirst();
    if (seat.isEmpty()) {
      return actor.capacity();
    }
    return held.stream()
        .filter(appointment -> appointment.holding() instanceof HoldsPost)
        .flatMap(appointment -> post(appointment, framework))
        .findFirst()
        .orElse(framework.register().agencyName(seat.get().agency()));
  }

  private static Stream<String> post(Appointment appointment, Framework framework) {
    if (appointment.holding() instanceof HoldsPost post) {
      return Stream.of(framework.register().postName(post.post()));
    }
    if (appointment.holding() instanceof HoldsReviewRole role) {
      return Stream.of(framework.register().postName(role.post()));
    }
    if (appointment.holding() instanceof HoldsSeat seat) {
      return seatName(framework, seat.body(), seat.seat());
    }
    return appointment.holding() instanceof Deputises deputy
        ? seatName(framework, deputy.body(), deputy.seat()).map(s -> "Deputy: " + s)
        : Stream.empty();
  }

  private static Stream<String> seatName(Framework framework, String body, String seat) {
    return framework.body(body).flatMap(b -> b.seat(seat)).map(s -> s.name()).stream();
  }
}
