package org.candour.engine.participants;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.SupersededEntryCheck;

/**
 * A recorded meeting attendance that the person has not yet confirmed or disputed.
 *
 * @param sequence the sequence number of the entry that relies on the meeting
 * @param at when it was recorded
 * @param waits whether the entry counts only after confirmation
 */
public record UnconfirmedAttendance(PersonId person, long sequence, Instant at, boolean waits) {
  /** Returns all unconfirmed attendances in a case, except those of each entry's author. */
  public static List<UnconfirmedAttendance> in(Journal journal) {
    Set<ResponseKey> responseKeys = new HashSet<>();
    journal
        .activeEntries(MeetingRecordAnswered.class)
        .forEach(
            k ->
                responseKeys.add(
                    new ResponseKey(
                        k.entry().metadata().by().person(),
                        ((MeetingRecordAnswered) k.event()).sequence())));
    SupersededEntryCheck since = new SupersededEntryCheck(journal);
    return journal.known().stream()
        .filter(k -> k.isActive() || (k.awaitsConfirmation() && !since.isSuperseded(k)))
        .flatMap(UnconfirmedAttendance::of)
        .filter(
            unconfirmedAttendance ->
                !responseKeys.contains(
                    new ResponseKey(
                        unconfirmedAttendance.person(), unconfirmedAttendance.sequence())))
        .toList();
  }

  private record ResponseKey(PersonId person, long sequence) {}

  private static Stream<UnconfirmedAttendance> of(KnownEntry known) {
    PersonId recorded = known.entry().metadata().by().person();
    return known.event().basedOnSitting().stream()
        .flatMap(sitting -> sitting.present().stream())
        .map(Attendee::person)
        .distinct()
        .filter(person -> !person.equals(recorded))
        .map(
            person ->
                new UnconfirmedAttendance(
                    person,
                    known.sequence(),
                    known.entry().metadata().recorded(),
                    known.awaitsConfirmation()));
  }
}
