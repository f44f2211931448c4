package org.candour.engine.meetings;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.body.Programme.Held;
import org.candour.body.frequency.Occurrences;
import org.candour.body.frequency.Occurrences.Live;
import org.candour.body.frequency.Occurrences.Occurrence;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.Framework;
import org.candour.framework.Occasion;
import org.candour.journal.Entry;
import org.candour.journal.Happening.Arrived;
import org.candour.journal.Happening.DutyDone;
import org.candour.journal.Happening.MeetingCalled;
import org.candour.time.When;

/**
 * A partnership's activity outside individual reviews. Anything dated after the day in question is
 * scheduled.
 *
 * @param meetings the meetings, by body
 * @param done when each duty was carried out, by duty
 * @param occasions the occasions that arose
 * @param live the periods during which reviews were active
 * @param begins the first day covered, before which nothing is known; empty if the history is
 *     complete
 */
public record DutyHistory(
    Map<String, List<Held>> meetings,
    Map<String, List<Occurrences.Time>> done,
    List<Occurrence> occasions,
    List<Live> live,
    Optional<LocalDate> begins) {
  public DutyHistory {
    meetings = Map.copyOf(meetings);
    done = Map.copyOf(done);
    occasions = List.copyOf(occasions);
    live = List.copyOf(live);
  }

  /** Creates a complete history. */
  public DutyHistory(
      Map<String, List<Held>> meetings,
      Map<String, List<Occurrences.Time>> done,
      List<Occurrence> occasions,
      List<Live> live) {
    this(meetings, done, occasions, live, Optional.empty());
  }

  /** Returns an empty history. */
  public static DutyHistory none() {
    return new DutyHistory(Map.of(), Map.of(), List.of(), List.of());
  }

  /** Returns a copy that starts on this day. */
  public DutyHistory beginning(LocalDate day) {
    return new DutyHistory(meetings, done, occasions, live, Optional.of(day));
  }

  /**
   * Reads one body's history from its journal: attended and future meetings, each on its latest
   * date, and when the body's duties were carried out.
   *
   * @param body the body id; empty for duties that belong to no body
   * @param today the day in question
   */
  public static DutyHistory in(String body, List<Entry> journal, LocalDate today) {
    List<KnownEntry> all = KnownEntry.upTo(Instant.MAX, journal);
    Set<String> attended = attended(all);
    Set<String> calledOff = MeetingReader.calledOff(all);
    List<Held> held = new ArrayList<>();
    Map<String, List<Occurrences.Time>> done = new HashMap<>();
    for (KnownEntry known : all) {
      if (known.stands() && known.what() instanceof MeetingCalled called) {
        MeetingCalled it = MeetingReader.moved(called, all);
        boolean ahead = !it.startsAt().day().isBefore(today);
        if (!calledOff.contains(it.meeting()) && (ahead || attended.contains(it.meeting()))) {
          held.add(new Held(it.startsAt().day(), it.mode()));
        }
      } else if (known.stands() && known.what() instanceof DutyDone it) {
        done.computeIfAbsent(it.duty(), d -> new ArrayList<>())
            .add(Occurrences.Time.on(known.happened().day()));
      }
    }
    return new DutyHistory(Map.of(body, held), done, List.of(), List.of());
  }

  private static Set<String> attended(List<KnownEntry> all) {
    return all.stream()
        .filter(KnownEntry::stands)
        .map(KnownEntry::what)
        .filter(Arrived.class::isInstance)
        .map(what -> ((Arrived) what).meeting())
        .collect(Collectors.toSet());
  }

  /** Returns a copy that adds these cases' reviews and the occasions arising from their steps. */
  public DutyHistory seenIn(Framework framework, List<Assessment> cases) {
    List<Occurrence> came = new ArrayList<>(occasions);
    List<Live> were = new ArrayList<>(live);
    for (Assessment one : cases) {
      String about = one.reference().orElse("a case");
      for (ReviewStanding review : one.reviews()) {
        were.add(live(review));
        framework
            .occasions()
            .values()
            .forEach(
                occasion ->
                    day(occasion, review)
                        .ifPresent(day -> came.add(new Occurrence(occasion.id(), day, about))));
      }
    }
    return new DutyHistory(meetings, done, came, were, begins);
  }

  private static Optional<LocalDate> day(Occasion occasion, ReviewStanding review) {
    if (!occasion.review().equals(Optional.of(review.type().id()))) {
      return Optional.empty();
    }
    return occasion
        .step()
        .map(id -> review.step(id).flatMap(StepStanding::met))
        .orElse(Optional.of(review.opened()))
        .map(When::day);
  }

  /** A review is active until it has no outstanding steps. */
  private static Live live(ReviewStanding review) {
    boolean over = review.steps().stream().allMatch(DutyHistory::done);
    Optional<LocalDate> last =
        review.steps().stream()
            .flatMap(step -> step.met().stream())
            .map(When::day)
            .max(LocalDate::compareTo);
    return new Live(review.type().id(), review.opened().day(), over ? last : Optional.empty());
  }

  private static boolean done(StepStanding step) {
    return step.state() == StepStanding.State.MET || step.state() == StepStanding.State.NOT_ASKED;
  }
}
