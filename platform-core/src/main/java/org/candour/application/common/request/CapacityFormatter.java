package org.candour.application.common.request;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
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
