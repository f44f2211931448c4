package org.candour.engine.participants;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Body;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.Register;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.criteria.Facts;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Authority;

/** Seats the members of a body who act on a case individually, as a meeting would on that day. */
public record MemberSeating(Register register, Body body, Authority authority, Facts facts) {
  /** Returns the seats that these people take. A deputy counts only in place of a member. */
  public List<Attendee> of(Collection<PersonId> people) {
    Map<String, Integer> filled = filled();
    Map<String, Integer> taken = new HashMap<>();
    List<Attendee> seated = new ArrayList<>();
    for (Attendee attendee : claims(people)) {
      String seat = attendee.seat().orElseThrow();
      int place = taken.merge(seat, 1, Integer::sum);
      if (attendee.as() != AttendanceClass.DEPUTY
          || place <= Math.max(1, filled.getOrDefault(seat, 0))) {
        seated.add(attendee);
      }
    }
    return seated;
  }

  /** Returns the number of holders of each seat. */
  public Map<String, Integer> filled() {
    return resolver().filled(authority.day(), facts);
  }

  private List<Attendee> claims(Collection<PersonId> people) {
    return people.stream()
        .flatMap(this::claimsOf)
        .sorted(
            Comparator.comparing((Attendee attendee) -> attendee.as() == AttendanceClass.DEPUTY)
                .thenComparing(Attendee::shownAs)
                .thenComparing(attendee -> attendee.person().value()))
        .toList();
  }

  private Stream<Attendee> claimsOf(PersonId person) {
    Set<String> posts = authority.appointments().postsOf(person, authority.day());
    return resolver().of(person, "This person", authority.day(), facts).offers().stream()
        .map(offer -> offer.toAttendee(posts, MeetingMode.IN_ROOM, offer.seat().name(), register));
  }

  private SeatResolver resolver() {
    return new SeatResolver(register, body, authority.appointments());
  }
}
