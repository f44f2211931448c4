package org.candour.web.people;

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
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.framework.Framework;
import org.candour.web.common.form.Question.Pick;

/**
 * The searchable list of roles to which a person can be appointed. Seats that come with a post are
 * omitted, because the post holder sits in them automatically. So are posts that are filled in a
 * review.
 */
record AppointmentOptions(Framework framework) {
  private static final String POST = "post:";
  private static final String SEAT = "seat:";
  private static final String DEPUTY = "deputy:";
  private static final String AGENCY = "agency";

  /** Returns all roles, with searchable labels. */
  List<Pick> all() {
    List<Pick> all = new ArrayList<>();
    framework.posts().values().stream()
        .filter(post -> !post.perReview())
        .forEach(post -> all.add(pick(POST + post.id(), post.name())));
    framework.bodies().values().forEach(constitution -> all.addAll(seats(constitution.body())));
    all.add(pick(AGENCY, "Agency contact (works for the organisation and responds for it)"));
    return all;
  }

  /**
   * Returns the exact match for the text, or else all roles that contain its words as words or
   * prefixes.
   */
  List<Pick> search(String typed) {
    List<String> wanted = SearchNormaliser.terms(typed);
    List<Pick> all = all();
    return all.stream()
        .filter(pick -> pick.value().equals(typed) || pick.label().equalsIgnoreCase(typed))
        .findFirst()
        .map(List::of)
        .orElseGet(
            () ->
                wanted.isEmpty()
                    ? List.of()
                    : all.stream()
                        .filter(pick -> SearchNormaliser.matchesPrefixes(pick.label(), wanted))
                        .toList());
  }

  private static List<Pick> seats(Body body) {
    List<Pick> picks = new ArrayList<>();
    for (Seat seat : body.seats()) {
      String id = body.id() + ":" + seat.id();
      if (seat.posts().isEmpty()) {
        picks.add(pick(SEAT + id, seat.name() + ", " + body.name()));
      }
      if (seat.deputyAllowed()) {
        picks.add(pick(DEPUTY + id, "Deputy: " + seat.name() + ", " + body.name()));
      }
    }
    return picks;
  }

  private static Pick pick(String value, String label) {
    return new Pick(value, label, false);
  }

  /** Returns the agency options. The first stands for the agency of the post or seat. */
  List<Pick> agencies(String picked) {
    List<Pick> picks = new ArrayList<>();
    picks.add(new Pick("", "Select an agency, unless the role has its own", picked.isEmpty()));
    framework
        .agencies()
        .values()
        .forEach(a -> picks.add(new Pick(a.id(), a.name(), a.id().equals(picked))));
    return picks;
  }

  /** Returns the selected role for an agency, or empty if the value is not in the list. */
  Optional<Holding> holding(String picked, String agency) {
    boolean listed = all().stream().anyMatch(pick -> pick.value().equals(picked));
    String[] parts = picked.split(":", -1);
    return listed ? Optional.of(of(parts, agency)) : Optional.empty();
  }

  private static Holding of(String[] parts, String agency) {
    return switch (parts[0] + ":") {
      case POST -> new HoldsPost(parts[1]);
      case SEAT -> new HoldsSeat(parts[1], parts[2]);
      case DEPUTY -> new Deputises(parts[1], parts[2]);
      default -> new WorksFor(agency);
    };
  }

  /** Returns the agency that the post or seat belongs to, if any. */
  Optional<String> owner(String picked) {
    String[] parts = picked.split(":", -1);
    if (picked.startsWith(POST)) {
      return Optional.ofNullable(framework.posts().get(parts[1])).flatMap(Post::agency);
    }
    return parts.length > 2
        ? framework.body(parts[1]).flatMap(b -> b.seat(parts[2])).flatMap(Seat::agency)
        : Optional.empty();
  }
}
