package org.candour.domain.body;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * A person present at a meeting, in one seat or none.
 *
 * <p>A person with two seats is listed twice but counted once. The seat and agency details are a
 * snapshot from that day, so a verdict can be verified without the current register.
 *
 * @param agency the agency the person represents at this meeting
 * @param agencyTags the agency's tags, such as "health partner" or "statutory partner"
 * @param terms the seat's effect on quorum and voting
 * @param shownAs the display name
 */
@Stored
public record Attendee(
    PersonId person,
    Optional<String> agency,
    Set<String> agencyTags,
    Set<String> posts,
    Optional<String> seat,
    Set<String> seatTags,
    AttendanceClass as,
    MeetingMode mode,
    String shownAs,
    SeatTerms terms) {
  public Attendee {
    agencyTags = Set.copyOf(agencyTags);
    posts = Set.copyOf(posts);
    seatTags = Set.copyOf(seatTags);
  }

  /** Creates an attendee without a seat: invited, presenting or in attendance. */
  public static Attendee guest(
      PersonId person,
      Optional<String> agency,
      AttendanceClass attendanceClass,
      MeetingMode mode,
      String shownAs) {
    return new Attendee(
        person,
        agency,
        Set.of(),
        Set.of(),
        Optional.empty(),
        Set.of(),
        attendanceClass,
        mode,
        shownAs,
        SeatTerms.none());
  }

  /**
   * Returns a copy with the given posts. An attendee without a seat may still chair by virtue of a
   * post.
   */
  public Attendee holding(Set<String> all) {
    return new Attendee(person, agency, agencyTags, all, seat, seatTags, as, mode, shownAs, terms);
  }

  /** Returns whether the person represents an agency other than the one that owns the seat. */
  public boolean proxyOfAnotherAgency() {
    return terms.agency().isPresent() && !terms.agency().equals(agency);
  }
}
