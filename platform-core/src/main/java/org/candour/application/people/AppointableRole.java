package org.candour.application.people;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Body;
import org.candour.domain.body.Post;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.framework.Framework;

/**
 * A role to which a person can be appointed. Seats that come with a post are omitted, because the
 * post holder sits in them automatically. So are posts that are filled in a review.
 *
 * @param name its label without the group's name
 * @param owner the agency that the post or seat belongs to, if any
 * @param fixed empty for an agency contact, whose holding depends on their agency
 */
public record AppointableRole(
    String id, String label, String name, Optional<String> owner, Optional<Holding> fixed) {
  static final AppointableRole CONTACT =
      new AppointableRole(
          "agency",
          "Agency contact (works for the organisation and responds for it)",
          "Agency contact",
          Optional.empty(),
          Optional.empty());

  public static List<AppointableRole> in(Framework framework) {
    List<AppointableRole> roles = new ArrayList<>();
    framework.posts().values().stream()
        .filter(post -> !post.perReview())
        .map(AppointableRole::of)
        .forEach(roles::add);
    framework.bodies().values().forEach(constitution -> roles.addAll(seats(constitution.body())));
    roles.add(CONTACT);
    return roles;
  }

  private static AppointableRole of(Post post) {
    return new AppointableRole(
        "post:" + post.id(),
        post.name(),
        post.name(),
        post.agency(),
        Optional.of(new HoldsPost(post.id())));
  }

  private static List<AppointableRole> seats(Body body) {
    List<AppointableRole> roles = new ArrayList<>();
    for (Seat seat : body.seats()) {
      String id = body.id() + ":" + seat.id();
      String label = seat.name() + ", " + body.name();
      if (seat.posts().isEmpty()) {
        roles.add(
            new AppointableRole(
                "seat:" + id,
                label,
                seat.name(),
                seat.agency(),
                Optional.of(new HoldsSeat(body.id(), seat.id()))));
      }
      if (seat.deputyAllowed()) {
        roles.add(
            new AppointableRole(
                "deputy:" + id,
                "Deputy: " + label,
                "Deputy: " + seat.name(),
                seat.agency(),
                Optional.of(new Deputises(body.id(), seat.id()))));
      }
    }
    return roles;
  }

  public Holding holding(String agency) {
    return fixed.orElseGet(() -> new WorksFor(agency));
  }
}
