package org.candour.domain.body.frequency;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.rule.Plural;

/**
 * The completed and scheduled occurrences of one recurring meeting or duty.
 *
 * @param since the first day on which it was required
 * @param times the completed and scheduled dates
 * @param occasions the events that triggered the requirement
 * @param live the periods in which reviews were live
 * @param words the nouns and verb used in messages
 * @param firstPeriod the start of the first calendar period in which anything is due
 */
public record Occurrences(
    LocalDate since,
    List<Time> times,
    List<Occurrence> occasions,
    List<Live> live,
    Labels words,
    LocalDate firstPeriod) {
  public Occurrences {
    times = times.stream().sorted(Comparator.comparing(Time::day)).toList();
    occasions = List.copyOf(occasions);
    live = List.copyOf(live);
  }

  /** Returns a day in the period that is due next: today, unless the first has yet to start. */
  LocalDate dueFrom(LocalDate today) {
    return today.isBefore(firstPeriod) ? firstPeriod : today;
  }

  /**
   * A completed or scheduled occurrence.
   *
   * @param about the occasion it responds to; empty means any
   * @param countsOn the day whose calendar period it meets, which for a report is the last day that
   *     it covers
   */
  public record Time(LocalDate day, Optional<String> about, LocalDate countsOn) {

    /** Creates an occurrence that meets the calendar period of another day. */
    public static Time covering(LocalDate day, LocalDate countsOn) {
      return new Time(day, Optional.empty(), countsOn);
    }

    /** Creates an occurrence that satisfies any occasion. */
    public static Time on(LocalDate day) {
      return new Time(day, Optional.empty(), day);
    }

    boolean satisfies(Occurrence occurrence) {
      return !day.isBefore(occurrence.day()) && about.map(occurrence.about()::equals).orElse(true);
    }
  }

  /**
   * An event that triggers the requirement.
   *
   * @param occasion the occasion's id in the framework
   * @param about identifies the event without naming a person, such as a case reference or a course
   */
  public record Occurrence(String occasion, LocalDate day, String about) {}

  /**
   * A period in which a review was live.
   *
   * @param review the review type id
   * @param until the end date; empty while the review continues
   */
  public record Live(String review, LocalDate from, Optional<LocalDate> until) {
    boolean overlaps(Live next) {
      return until.map(end -> !next.from.isAfter(end)).orElse(true);
    }

    Live mergedWith(Live next) {
      boolean open = until.isEmpty() || next.until.isEmpty();
      Optional<LocalDate> later =
          Stream.concat(until.stream(), next.until.stream()).max(Comparator.naturalOrder());
      return new Live(review, from, open ? Optional.empty() : later);
    }
  }

  /**
   * The singular noun, plural noun and verb used in messages, such as "meeting", "meetings" and
   * "held".
   */
  public record Labels(String singular, String plural, String done) {
    public static final Labels MEETINGS = new Labels("meeting", "meetings", "held");

    public static final Labels DUTY = new Labels("time", "times", "done");

    String count(int number) {
      return Plural.count(number, singular, plural);
    }
  }

  /** Returns the completed dates, up to and including today. */
  List<LocalDate> done(LocalDate today) {
    return days().filter(day -> !day.isAfter(today)).toList();
  }

  /** Returns the days on which the completed occurrences count. */
  List<LocalDate> covered(LocalDate today) {
    return times.stream().filter(time -> !time.day().isAfter(today)).map(Time::countsOn).toList();
  }

  /** Returns the scheduled dates, after today. */
  List<LocalDate> scheduled(LocalDate today) {
    return days().filter(day -> day.isAfter(today)).toList();
  }

  /** Returns whether an occurrence is scheduled after today and no later than {@code last}. */
  boolean isScheduledBy(LocalDate last, LocalDate today) {
    return scheduled(today).stream().anyMatch(day -> !day.isAfter(last));
  }

  private Stream<LocalDate> days() {
    return times.stream().map(Time::day);
  }

  /** Returns the periods in which at least one review of the type was live, merging overlaps. */
  List<Live> livePeriods(String review) {
    List<Live> spells = new ArrayList<>();
    live.stream()
        .filter(live -> live.review().equals(review))
        .sorted(Comparator.comparing(Live::from))
        .forEach(
            live -> {
              int last = spells.size() - 1;
              if (last >= 0 && spells.get(last).overlaps(live)) {
                spells.set(last, spells.get(last).mergedWith(live));
              } else {
                spells.add(live);
              }
            });
    return spells;
  }
}
