package org.candour.engine.involved;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.body.Attendee;
import org.candour.engine.ruling.DoneSince;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Entry;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.tenancy.PersonId;

/**
 * A recorded meeting attendance that the person has not yet confirmed or disputed.
 *
 * @param place the sequence number of the entry that relies on the meeting
 * @param at when it was recorded
 * @param waits whether the entry counts only after confirmation
 */
public record ToConfirm(PersonId person, long place, Instant at, boolean waits) {
  /** Returns all unconfirmed attendances in a case, except those of each entry's author. */
  public static List<ToConfirm> in(List<Entry> journal) {
    List<KnownEntry> known = KnownEntry.upTo(Instant.MAX, journal);
    Set<Said> said = new HashSet<>();
    known.stream()
        .filter(KnownEntry::stands)
        .filter(k -> k.what() instanceof RecordAnswered)
        .forEach(
            k ->
                said.add(
                    new Said(
                        k.entry().stamp().by().person(), ((RecordAnswered) k.what()).place())));
    DoneSince since = new DoneSince(known);
    return known.stream()
        .filter(k -> k.stands() || (k.waits() && !since.is(k)))
        .flatMap(ToConfirm::of)
        .filter(one -> !said.contains(new Said(one.person(), one.place())))
        .toList();
  }

  private record Said(PersonId person, long place) {}

  private static Stream<ToConfirm> of(KnownEntry known) {
    PersonId recorded = known.entry().stamp().by().person();
    return known.what().restsOn().stream()
        .flatMap(sitting -> sitting.present().stream())
        .map(Attendee::person)
        .distinct()
        .filter(person -> !person.equals(recorded))
        .map(
            person ->
                new ToConfirm(
                    person, known.place(), known.entry().stamp().recorded(), known.waits()));
  }
}
