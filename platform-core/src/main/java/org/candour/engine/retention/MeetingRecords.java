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
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Arrived;
import org.candour.journal.Happening.ChairTaken;
import org.candour.journal.Happening.Erasure;
import org.candour.journal.Happening.ItemListed;
import org.candour.journal.Happening.MeetingCalled;
import org.candour.journal.Happening.MeetingCalledOff;
import org.candour.journal.Happening.MeetingFileAttached;
import org.candour.journal.Happening.MeetingLinked;
import org.candour.journal.Happening.MeetingMoved;
import org.candour.journal.Happening.MinutesAnswered;
import org.candour.journal.Happening.MinutesSent;
import org.candour.journal.Happening.OfRecord;

/** Groups a body's journal by meeting, for retention. */
public final class MeetingRecords {
  private MeetingRecords() {}

  /** Returns each meeting's entries in order, including corrections and erasures of them. */
  public static Map<String, List<Entry>> in(List<Entry> journal) {
    Map<String, List<Entry>> all = new LinkedHashMap<>();
    Map<Long, String> byPlace = new HashMap<>();
    for (Entry entry : journal) {
      meeting(entry.what())
          .or(() -> RetentionStanding.about(entry.what()).map(byPlace::get))
          .ifPresent(
              meeting -> {
                byPlace.put(entry.place(), meeting);
                all.computeIfAbsent(meeting, its -> new ArrayList<>()).add(entry);
              });
    }
    return all;
  }

  /** Returns a meeting's item ids, which are the keys of its minutes' notes about cases. */
  public static Set<String> items(List<Entry> entries) {
    return entries.stream()
        .flatMap(e -> e.what() instanceof ItemListed it ? Stream.of(it.item()) : Stream.empty())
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
  public static Set<String> casesOf(Erasure value, List<Entry> entries) {
    Happening event =
        entries.stream()
            .filter(entry -> entry.place() == value.place())
            .map(Entry::what)
            .findFirst()
            .orElse(null);
    Set<String> cases = new TreeSet<>();
    for (Entry entry : entries) {
      if (entry.what() instanceof ItemListed item
          && ((event instanceof MinutesSent && item.item().equals(value.field()))
              || (event instanceof MinutesAnswered comment
                  && item.meeting().equals(comment.meeting())))) {
        cases.add(item.caseId());
      }
    }
    return cases;
  }

  private static Optional<String> meeting(Happening what) {
    if (what instanceof MeetingCalled it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof MeetingMoved it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof MeetingCalledOff it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof MeetingLinked it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof MeetingFileAttached it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof MinutesSent it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof MinutesAnswered it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof ItemListed it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof Arrived it) {
      return Optional.of(it.meeting());
    }
    if (what instanceof ChairTaken it) {
      return Optional.of(it.meeting());
    }
    return what instanceof OfRecord it ? it.meeting() : Optional.empty();
  }
}
