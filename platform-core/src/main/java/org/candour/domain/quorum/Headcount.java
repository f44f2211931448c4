package org.candour.domain.quorum;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.tenancy.PersonId;

/** The attendees who count, each once, and the reasons why the others do not. */
public record Headcount(List<CountedPerson> heads, List<UncountedAttendee> notCounted) {
  public Headcount {
    heads = List.copyOf(heads);
    notCounted = List.copyOf(notCounted);
  }

  /**
   * Counts the attendees. Members are seated before deputies, so a deputy gives way to their
   * member.
   *
   * @param refusal returns any further reason to exclude an attendee
   */
  public static Headcount of(List<Attendee> present, Function<Attendee, Optional<String>> refusal) {
    Map<PersonId, List<Attendee>> seated = new LinkedHashMap<>();
    List<UncountedAttendee> out = new ArrayList<>();
    List<Attendee> inOrder =
        present.stream().distinct().sorted(Comparator.comparing(Attendee::as)).toList();
    for (Attendee attendee : inOrder) {
      Optional<String> why =
          notSeated(attendee)
              .or(() -> refusal.apply(attendee))
              .or(() -> seatAlreadyFilled(attendee, seated));
      why.or(() -> alreadyCounted(attendee, seated))
          .ifPresent(text -> out.add(new UncountedAttendee(attendee, text)));
      if (why.isEmpty()) {
        seated.computeIfAbsent(attendee.person(), person -> new ArrayList<>()).add(attendee);
      }
    }
    // Someone who counts in one seat is not reported for also holding a seat that carries no
    // weight.
    out.removeIf(
        uncounted ->
            seated.containsKey(uncounted.attendee().person())
                && !uncounted.attendee().terms().countsOrVotes());
    return new Headcount(seated.values().stream().map(CountedPerson::new).toList(), out);
  }

  private static Optional<String> notSeated(Attendee attendee) {
    if (!attendee.as().seated()) {
      return Optional.of("is " + attendee.as().displayText() + ", not a member");
    }
    if (attendee.seat().isEmpty()) {
      return Optional.of("is not a member for this case");
    }
    return attendee.proxyOfAnotherAgency()
        ? Optional.of("is representing an agency other than their own")
        : Optional.empty();
  }

  private static Optional<String> seatAlreadyFilled(
      Attendee attendee, Map<PersonId, List<Attendee>> seated) {
    long occupied =
        seated.values().stream()
            .flatMap(List::stream)
            .filter(other -> other.seat().equals(attendee.seat()))
            .count();
    if (occupied < attendee.terms().places()) {
      return Optional.empty();
    }
    return Optional.of(
        attendee.as() == AttendanceClass.DEPUTY
            ? "is deputising for a member who is present, so the two count as one"
            : "is attending for a place that is already filled");
  }

  private static Optional<String> alreadyCounted(
      Attendee attendee, Map<PersonId, List<Attendee>> seated) {
    return seated.containsKey(attendee.person())
        ? Optional.of("fills two places but counts once")
        : Optional.empty();
  }

  /** Returns the counted people who belong to the party. */
  List<CountedPerson> membersOf(QuorumParty party) {
    return heads.stream().filter(counted -> counted.belongsTo(party)).toList();
  }

  public static List<String> names(Stream<CountedPerson> heads) {
    return heads.map(CountedPerson::name).toList();
  }
}
