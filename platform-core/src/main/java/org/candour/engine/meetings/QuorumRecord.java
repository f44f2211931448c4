package org.candour.engine.meetings;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.KnownEntry;

/**
 * Whether a meeting was quorate, as its minutes say it. Members come and go, so each item is judged
 * when it was taken, and anything else when the last attendee had arrived.
 */
public record QuorumRecord(BodyFile bodyFile, MeetingStatus meeting) {

  /** Describes the quorum under the body's general rules. */
  public String general() {
    return describe(verdict());
  }

  /** Judges the quorum under the body's general rules. */
  public QuorumVerdict verdict() {
    return BusinessSitting.general(bodyFile, meeting, lastArrival()).quorum().verdict();
  }

  public QuorumVerdict verdict(BusinessItem item) {
    Optional<KnownEntry> taken = takingOf(item);
    return BusinessSitting.of(bodyFile, meeting, item, timeOf(taken), taken).quorum().verdict();
  }

  public QuorumVerdict verdict(MeetingStatus.ItemStanding item) {
    return new MeetingReader(bodyFile, timeOf(bodyFile.conclusion(item.item())))
        .readItem(meeting.meeting(), item.item())
        .orElse(item)
        .quorum();
  }

  /** Returns the entry by which an item of business was taken: its last motion or its outcome. */
  public static Optional<KnownEntry> takingOf(BusinessItem item) {
    return last(
        item.entries().stream().filter(KnownEntry::isActive),
        event ->
            event instanceof BusinessEvent.MotionPut || event instanceof BusinessEvent.ItemClosed);
  }

  /** Returns everyone who was at the meeting at an instant. */
  public List<PersonId> presentAt(Instant at) {
    return Presence.of(meeting.meeting(), bodyFile.journal(), at).present().stream()
        .map(AttendanceEvent.Arrived::person)
        .toList();
  }

  /** Whether a person had come to the meeting by an instant, even if they had left again. */
  public boolean hadCome(PersonId person, Instant at) {
    Presence presence = Presence.of(meeting.meeting(), bodyFile.journal(), at);
    return Stream.concat(presence.present().stream(), presence.departed().stream())
        .anyMatch(arrived -> arrived.person().equals(person));
  }

  private Instant timeOf(Optional<KnownEntry> taken) {
    return taken.map(KnownEntry::latest).orElseGet(this::lastArrival);
  }

  private Instant lastArrival() {
    return last(
            bodyFile.journal().active(),
            event ->
                event instanceof AttendanceEvent.Arrived arrived
                    && arrived.meeting().equals(meeting.meeting()))
        .map(known -> known.happened().last())
        .orElse(meeting.startsAt().start());
  }

  private static Optional<KnownEntry> last(
      Stream<KnownEntry> entries, Predicate<JournalEvent> matches) {
    return entries
        .filter(entry -> matches.test(entry.event()))
        .max(Comparator.comparing(KnownEntry::latest));
  }

  /** Describes a verdict in the words that confirmed minutes keep. */
  public static String describe(QuorumVerdict verdict) {
    List<String> missing = verdict.missing();
    return switch (verdict.state()) {
      case QUORATE -> "Quorate.";
      case NOT_SET -> "The policy sets no quorum.";
      case NOT_QUORATE ->
          missing.isEmpty()
              ? "Not quorate. No members were recorded as present."
              : "Not quorate. The meeting needed " + Sentence.and(missing) + ".";
    };
  }
}
