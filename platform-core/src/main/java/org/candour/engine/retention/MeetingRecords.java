package org.candour.engine.retention;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MinutesEvent;
import org.candour.domain.journal.MinutesEvent.MinutesAnswered;
import org.candour.domain.journal.MinutesEvent.MinutesSent;
import org.candour.domain.journal.RetentionEvent;

/** Groups a body's journal by meeting, for retention. */
public final class MeetingRecords {
  private MeetingRecords() {}

  /** Returns each meeting's entries in order, including corrections and erasures of them. */
  public static Map<String, List<JournalEntry>> in(List<JournalEntry> journal) {
    Map<String, List<JournalEntry>> all = new LinkedHashMap<>();
    Map<Long, String> bySequence = new HashMap<>();
    Map<String, String> firstMeetingOfItem = new HashMap<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof BusinessEvent.OfItem event) {
        firstMeetingOfItem.putIfAbsent(event.item(), event.meeting());
      }
    }
    for (JournalEntry entry : journal) {
      meeting(entry.event())
          .or(
              () ->
                  entry.event() instanceof BusinessEvent.ItemRaised raised
                      ? Optional.ofNullable(firstMeetingOfItem.get(raised.item()))
                      : Optional.empty())
          .or(
              () ->
                  entry.event() instanceof DisclosureEvent.MatchesConfirmed confirmed
                      ? confirmed.entries().stream().findFirst().map(bySequence::get)
                      : Optional.empty())
          .or(() -> RetentionStatus.targetEntry(entry.event()).map(bySequence::get))
          .ifPresent(
              meeting -> {
                bySequence.put(entry.sequence(), meeting);
                all.computeIfAbsent(meeting, meetingId -> new ArrayList<>()).add(entry);
              });
    }
    return all;
  }

  /** Returns a meeting's item ids, which are the keys of its minutes' notes about cases. */
  public static Set<String> items(List<JournalEntry> entries) {
    return entries.stream()
        .flatMap(
            e ->
                e.event() instanceof ItemListed itemListed
                    ? Stream.of(itemListed.item())
                    : Stream.empty())
        .collect(Collectors.toSet());
  }

  /**
   * The cases that a value in a body's journal belongs to; none if it is the meeting's own.
   *
   * <p>A note in minutes belongs to the case of its agenda item. A comment on minutes can be about
   * any item, so it belongs to every case on the agenda.
   *
   * @param entries the journal, or the entries of the value's meeting
   */
  public static Set<String> casesOf(Erasure value, List<JournalEntry> entries) {
    JournalEvent event =
        entries.stream()
            .filter(entry -> entry.sequence() == value.place())
            .map(JournalEntry::event)
            .findFirst()
            .orElse(null);
    if (event instanceof CorrectionEvent.Corrected redaction) {
      return casesOf(new Erasure(redaction.sequence(), value.field(), value.value()), entries);
    }
    Set<String> cases = new TreeSet<>();
    for (JournalEntry entry : entries) {
      if (entry.event() instanceof ItemListed item
          && ((event instanceof MinutesSent && item.item().equals(value.field()))
              || (event instanceof MinutesAnswered comment
                  && item.meeting().equals(comment.meeting())))) {
        cases.add(item.caseId());
      }
    }
    return cases;
  }

  private static Optional<String> meeting(JournalEvent event) {
    if (event instanceof BusinessEvent business) {
      return business.namedMeeting();
    }
    if (event instanceof MeetingEvent meeting
        && !(event instanceof MeetingEvent.MeetingInvitationAnswered)) {
      return Optional.of(meeting.meeting());
    }
    if (event instanceof MinutesEvent minutes) {
      return Optional.of(minutes.meeting());
    }
    if (event instanceof ItemListed itemListed) {
      return Optional.of(itemListed.meeting());
    }
    if (event instanceof AttendanceEvent attendance
        && !(event instanceof AttendanceEvent.Departed)) {
      return Optional.of(attendance.meeting());
    }
    return event instanceof RetentionEvent retentionEvent
        ? retentionEvent.meeting()
        : Optional.empty();
  }
}
