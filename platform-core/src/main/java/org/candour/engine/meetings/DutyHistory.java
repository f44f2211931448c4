package org.candour.engine.meetings;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.MeetingProgramme.Held;
import org.candour.domain.body.frequency.Occurrences;
import org.candour.domain.body.frequency.Occurrences.Live;
import org.candour.domain.body.frequency.Occurrences.Occurrence;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.Occasion;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.journal.DutyEvent.DutyDone;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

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

  /** Returns an empty history. */
  public static DutyHistory none() {
    return new DutyHistory(Map.of(), Map.of(), List.of(), List.of(), Optional.empty());
  }

  /** Returns a copy in which a duty was also carried out at these times. */
  public DutyHistory withDone(String duty, List<Occurrences.Time> times) {
    Map<String, List<Occurrences.Time>> all = new HashMap<>(done);
    all.put(
        duty, Stream.concat(done.getOrDefault(duty, List.of()).stream(), times.stream()).toList());
    return new DutyHistory(meetings, all, occasions, live, begins);
  }

  /** Returns a copy in which no duty was carried out. */
  public DutyHistory withoutDone() {
    return new DutyHistory(meetings, Map.of(), occasions, live, begins);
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
  public static DutyHistory in(String body, List<JournalEntry> history, LocalDate today) {
    Journal journal = Journal.of(history);
    Set<String> attended = attended(journal);
    Set<String> calledOff = MeetingReader.cancelled(journal);
    List<Held> held = new ArrayList<>();
    Map<String, List<Occurrences.Time>> done = new HashMap<>();
    for (KnownEntry known : journal.known()) {
      if (known.isActive() && known.event() instanceof MeetingCalled called) {
        MeetingCalled meetingCalled = MeetingReader.moved(called, journal);
        boolean ahead = !meetingCalled.startsAt().day().isBefore(today);
        if (!calledOff.contains(meetingCalled.meeting())
            && (ahead || attended.contains(meetingCalled.meeting()))) {
          held.add(new Held(meetingCalled.startsAt().day(), meetingCalled.mode()));
        }
      } else if (known.isActive() && known.event() instanceof DutyDone dutyDone) {
        done.computeIfAbsent(dutyDone.duty(), d -> new ArrayList<>())
            .add(
                Occurrences.Time.covering(
                    known.happened().day(),
                    dutyDone.coveredUntil().orElse(known.happened().day())));
      }
    }
    return new DutyHistory(Map.of(body, held), done, List.of(), List.of(), Optional.empty());
  }

  private static Set<String> attended(Journal journal) {
    return journal.active(Arrived.class).map(Arrived::meeting).collect(Collectors.toSet());
  }

  /** Returns a copy that adds these cases' reviews and the occasions arising from their steps. */
  public DutyHistory withCases(Framework framework, List<Assessment> cases) {
    List<Occurrence> allOccasions = new ArrayList<>(occasions);
    List<Live> allLive = new ArrayList<>(live);
    for (Assessment assessment : cases) {
      String about = assessment.reference().orElse("a case");
      for (ReviewStatus review : assessment.reviews()) {
        allLive.add(live(review));
        framework
            .occasions()
            .values()
            .forEach(
                occasion ->
                    day(occasion, review)
                        .ifPresent(
                            day -> allOccasions.add(new Occurrence(occasion.id(), day, about))));
      }
    }
    return new DutyHistory(meetings, done, allOccasions, allLive, begins);
  }

  private static Optional<LocalDate> day(Occasion occasion, ReviewStatus review) {
    if (!occasion.review().equals(Optional.of(review.type().id()))) {
      return Optional.empty();
    }
    return occasion
        .step()
        .map(id -> review.step(id).flatMap(StepStatus::met))
        .orElse(Optional.of(review.opened()))
        .map(EventTime::day);
  }

  /** A review is active until it has no outstanding steps. */
  private static Live live(ReviewStatus review) {
    boolean over = review.steps().stream().allMatch(DutyHistory::done);
    Optional<LocalDate> last =
        review.steps().stream()
            .flatMap(step -> step.met().stream())
            .map(EventTime::day)
            .max(LocalDate::compareTo);
    return new Live(review.type().id(), review.opened().day(), over ? last : Optional.empty());
  }

  private static boolean done(StepStatus step) {
    return step.state() == StepStatus.State.MET || step.state() == StepStatus.State.NOT_ASKED;
  }
}
