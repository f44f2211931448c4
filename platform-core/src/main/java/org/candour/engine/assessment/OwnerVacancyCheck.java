package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.body.Chair;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the party that owes a step has any holder on a day. A vacant post, or an agency
 * with no representative, still owes it, so the vacancy has to be shown.
 */
public final class OwnerVacancyCheck {
  private final Owner.ResolutionContext seats;
  private final LocalDate day;
  private final Function<String, List<Holding>> holdings;
  private final Map<String, Optional<String>> cache = new HashMap<>();

  /**
   * Creates the check for a day.
   *
   * @param seats the appointments on that day, and the bodies of the version that the duty uses
   */
  public OwnerVacancyCheck(Owner.ResolutionContext seats, LocalDate day) {
    this(seats, day, post -> inAnyReview(post, seats));
  }

  private OwnerVacancyCheck(
      Owner.ResolutionContext seats, LocalDate day, Function<String, List<Holding>> holdings) {
    this.seats = seats;
    this.day = day;
    this.holdings = holdings;
  }

  /** Returns the check for one review, whose reviewer is not that of any other. */
  public OwnerVacancyCheck in(ReviewRoles review) {
    return new OwnerVacancyCheck(seats, day, review::holdings);
  }

  private static List<Holding> inAnyReview(String post, Owner.ResolutionContext seats) {
    return Stream.concat(
            seats.appointments().all().stream(), seats.appointments().reserved().stream())
        .map(Appointment::holding)
        .filter(
            holding ->
                holding.equals(new HoldsPost(post))
                    || (holding instanceof HoldsReviewRole role && role.post().equals(post)))
        .toList();
  }

  /**
   * Returns a message if no one can do it. Empty if the role is filled or the service cannot tell.
   *
   * @param owes the code of the responsible party
   */
  public Optional<String> vacancyMessage(String owes) {
    return cache.computeIfAbsent(
        owes, code -> owner(code).filter(owner -> !isFilled(owner)).map(this::messageFor));
  }

  /** Whether someone has been invited to the post with this code, and has yet to accept. */
  public boolean isInvited(String owes) {
    if (!(owner(owes).orElse(null) instanceof Owner.HolderOf holder)) {
      return false;
    }
    List<Holding> wanted = holdings.apply(holder.post());
    return seats.appointments().reserved().stream()
        .anyMatch(offered -> offered.isActiveOn(day) && wanted.contains(offered.holding()));
  }

  /**
   * A body's seats and chair may depend on unknown facts, in which case they are assumed to be
   * filled.
   */
  private boolean isFilled(Owner owner) {
    if (owner instanceof Owner.HolderOf holder) {
      return holdings.apply(holder.post()).stream()
          .anyMatch(holding -> !seats.appointments().to(holding, day).isEmpty());
    }
    if (owner instanceof Owner.OfBody ofBody) {
      Body body = seats.bodies().get(ofBody.body());
      return body == null
          || body.seats().isEmpty()
          || body.seats().stream().anyMatch(seat -> seating(body).members(seat, day) > 0);
    }
    if (owner instanceof Owner.ChairOf chairOf && !isKnown(seats.bodies().get(chairOf.body()))) {
      return true;
    }
    return seats
        .appointments()
        .on(day)
        .filter(appointment -> mayBe(appointment, owner))
        .map(Appointment::person)
        .distinct()
        .anyMatch(person -> owner.isHeldBy(person, day, seats));
  }

  /** Returns the member who chairs a body. Empty if there is none, or several may. */
  public Optional<PersonId> soleChair(String body) {
    List<PersonId> chairs =
        seats
            .appointments()
            .on(day)
            .map(Appointment::person)
            .distinct()
            .filter(person -> new Owner.ChairOf(body, body).isHeldBy(person, day, seats))
            .filter(person -> new Owner.OfBody(body, body).isHeldBy(person, day, seats))
            .toList();
    return chairs.stream().findFirst().filter(chair -> chairs.size() == 1);
  }

  /** A cheap pre-filter for appointments that could make their holder the owner. */
  private static boolean mayBe(Appointment appointment, Owner owner) {

    return !(owner instanceof Owner.OfAgency ofAgency)
        || appointment.agency().equals(ofAgency.agency());
  }

  private SeatResolver seating(Body body) {
    return new SeatResolver(seats.register(), body, seats.appointments());
  }

  private boolean isKnown(@Nullable Body body) {
    if (body == null) {
      return false;
    }
    Chair chair = body.chair().chair(seats.facts(), day, seats.register());
    return !chair.posts().isEmpty() || chair.agency().isPresent() || chair.seat().isPresent();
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

  private String messageFor(Owner owner) {
    if (owner instanceof Owner.HolderOf) {
      return isInvited(owner.code())
          ? "The invitation to this role has not been accepted yet"
          : "This role is vacant";
    }
    if (owner instanceof Owner.OfBody) {
      return "This group has no members";
    }
    if (owner instanceof Owner.ChairOf) {
      return "This group has no chair";
    }
    if (owner instanceof Owner.AgencyTagged) {
      return "None of these agencies has a contact";
    }
    return owner instanceof Owner.OfAgency ofAgency && hasInvitedContact(ofAgency.agency())
        ? "This agency’s contact has not accepted their invitation yet"
        : "This agency has no contact";
  }

  private boolean hasInvitedContact(String agency) {
    return seats.appointments().reserved().stream()
        .anyMatch(offered -> offered.isActiveOn(day) && offered.agency().equals(agency));
  }
}
