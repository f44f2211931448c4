package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.body.Body;
import org.candour.body.Chair;
import org.candour.body.Seating;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.HoldsPost;
import org.candour.pathway.Owner;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the party that owes a step has any holder on a day. A vacant post, or an agency
 * with no representative, still owes it, so the vacancy has to be shown.
 */
public final class Responsible {
  private final Owner.Seats in;
  private final LocalDate day;
  private final Map<String, Optional<String>> known = new HashMap<>();

  /**
   * Creates the check for a day.
   *
   * @param in the appointments on that day, and the bodies of the version that the duty uses
   */
  public Responsible(Owner.Seats in, LocalDate day) {
    this.in = in;
    this.day = day;
  }

  /**
   * Returns a message if no one can do it. Empty if the role is filled or the service cannot tell.
   *
   * @param owes the code of the responsible party
   */
  public Optional<String> nobody(String owes) {
    return known.computeIfAbsent(
        owes, code -> owner(code).filter(owner -> !held(owner)).map(Responsible::says));
  }

  /**
   * A body's seats and chair may depend on unknown facts, in which case they are assumed to be
   * filled.
   */
  private boolean held(Owner owner) {
    if (owner instanceof Owner.OfBody its) {
      Body body = in.bodies().get(its.body());
      return body == null
          || body.seats().isEmpty()
          || body.seats().stream().anyMatch(seat -> seating(body).members(seat, day) > 0);
    }
    if (owner instanceof Owner.ChairOf its && !isKnown(in.bodies().get(its.body()))) {
      return true;
    }
    return in.appointments()
        .on(day)
        .filter(one -> mayBe(one, owner))
        .map(Appointment::person)
        .distinct()
        .anyMatch(person -> owner.isHeldBy(person, day, in));
  }

  /** A cheap pre-filter for appointments that could make their holder the owner. */
  private static boolean mayBe(Appointment one, Owner owner) {
    if (owner instanceof Owner.HolderOf its) {
      return one.holding() instanceof HoldsPost held && held.post().equals(its.post());
    }
    return !(owner instanceof Owner.OfAgency its) || one.agency().equals(its.agency());
  }

  private Seating seating(Body body) {
    return new Seating(in.register(), body, in.appointments());
  }

  private boolean isKnown(@Nullable Body body) {
    if (body == null) {
      return false;
    }
    Chair chair = body.chair().chair(in.facts(), day, in.register());
    return !chair.posts().isEmpty() || chair.agency().isPresent();
  }

  private static Optional<Owner> owner(String code) {
    String id = code.substring(code.indexOf(':') + 1);
    return switch (code.substring(0, code.length() - id.length())) {
      case "post:" -> Optional.of(new Owner.HolderOf(id, id));
      case "agency:" -> Optional.of(new Owner.OfAgency(id, id));
      case "tag:" -> Optional.of(new Owner.AgencyTagged(id, id));
      case "body:" -> Optional.of(new Owner.OfBody(id, id));
      case "chair:" -> Optional.of(new Owner.ChairOf(id, id));
      default -> Optional.empty();
    };
  }

  private static String says(Owner owner) {
    if (owner instanceof Owner.HolderOf) {
      return "Nobody holds this post";
    }
    if (owner instanceof Owner.OfBody) {
      return "Nobody has a seat in this body";
    }
    return owner instanceof Owner.ChairOf
        ? "Nobody chairs this body"
        : owner instanceof Owner.AgencyTagged
            ? "Nobody acts for any of these agencies"
            : "Nobody acts for this agency";
  }
}
