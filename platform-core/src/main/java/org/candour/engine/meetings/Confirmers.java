package org.candour.engine.meetings;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.body.Attendee;
import org.candour.body.appointment.Appointments;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening.ChairTaken;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Determines who confirms the minutes of a meeting. */
public record Confirmers(BodyFile bodyFile, MeetingStanding meeting) {

  /** Returns everyone who chaired, in order. */
  public List<PersonId> chaired() {
    return KnownEntry.upTo(Instant.MAX, bodyFile.journal()).stream()
        .filter(KnownEntry::stands)
        .filter(k -> k.what() instanceof ChairTaken it && it.meeting().equals(meeting.meeting()))
        .map(k -> ((ChairTaken) k.what()).person())
        .distinct()
        .toList();
  }

  /**
   * Returns the last chair. If no chair is recorded, or they no longer have a role, returns the
   * members who attended.
   */
  public List<PersonId> at(Instant moment) {
    Appointments held = bodyFile.appointments().at(moment);
    List<PersonId> chaired = chaired();
    Optional<PersonId> chair =
        Optional.of(chaired)
            .filter(its -> !its.isEmpty())
            .map(its -> its.get(its.size() - 1))
            .filter(person -> isHere(held, person, moment));
    return chair
        .map(List::of)
        .orElseGet(
            () ->
                Stream.concat(meeting.present().stream(), meeting.left().stream())
                    .filter(attendee -> attendee.as().seated())
                    .map(Attendee::person)
                    .distinct()
                    .filter(person -> isHere(held, person, moment))
                    .toList());
  }

  private static boolean isHere(Appointments held, PersonId person, Instant moment) {
    return !held.heldBy(person, Civil.dayOf(moment)).isEmpty();
  }
}
