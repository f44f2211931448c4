package org.candour.application.cases.family;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.PartialDate;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SeenSubjects;

/**
 * What the merged chronology shows about one subject.
 *
 * @param name what they are called in running text
 */
public record SubjectChronology(
    String member,
    String name,
    Optional<LocalDate> incident,
    Optional<LocalDate> death,
    Optional<Gap> gap) {
  /** A shorter time without a sighting is not pointed out. */
  private static final int MIN_GAP_DAYS = 28;

  private static final int MAX_WEEKS = 26;

  /**
   * The time before the incident in which no listed event is a sighting of the subject. An agency
   * may have had contacts that it did not list.
   *
   * @param unstated the number of events in it that do not say whether the subject was seen
   * @param doubtful whether one of those saw a subject without saying which
   */
  public record Gap(LocalDate from, LocalDate to, long unstated, boolean doubtful) {
    /** Returns the length, rounded down, such as "11 weeks". */
    public String length() {
      long weeks = ChronoUnit.WEEKS.between(from, to);
      return weeks <= MAX_WEEKS
          ? weeks + " weeks"
          : ChronoUnit.MONTHS.between(from, to) + " months";
    }
  }

  /** Returns a subject's own dates, with no gap worked out yet. */
  static SubjectChronology of(SubjectView subject, SeenSubjects seen) {
    FamilyMember member = subject.member();
    return new SubjectChronology(
        member.id(),
        seen.several()
            ? seen.labels().getOrDefault(member.id(), subject.name())
            : member.firstName().orElse("the subject"),
        subject.facts().dayOf(Meaning.INCIDENT_DATE),
        member
            .diedOn()
            .flatMap(Value::knownDay)
            .filter(PartialDate::whole)
            .map(PartialDate::first)
            .or(() -> subject.facts().dayOf(Meaning.SUBJECT_DEATH)),
        Optional.empty());
  }

  /**
   * Returns a copy with the gap from their last sighting, or else from the first event, to their
   * incident or death. There is none unless an event says whether anyone was seen.
   */
  SubjectChronology withGapIn(List<ChronologyEvent> events, SeenSubjects seen) {
    return new SubjectChronology(
        member,
        name,
        incident,
        death,
        incident.or(() -> death).flatMap(end -> gapBefore(end, events, seen)));
  }

  private Optional<Gap> gapBefore(LocalDate end, List<ChronologyEvent> events, SeenSubjects seen) {
    List<ChronologyEvent> sightings =
        events.stream().filter(event -> seen.saw(event.cells(), member).orElse(false)).toList();
    if (events.stream().allMatch(event -> event.seen().isEmpty())
        || sightings.stream().anyMatch(event -> event.day().isEmpty())) {
      return Optional.empty();
    }
    List<ChronologyEvent> unstated =
        events.stream().filter(event -> seen.saw(event.cells(), member).isEmpty()).toList();
    List<ChronologyEvent> possible =
        unstated.stream().filter(event -> seen.isUnattributed(event.cells())).toList();
    boolean undated = possible.stream().anyMatch(event -> event.day().isEmpty());
    return daysBefore(end, sightings)
        .max(Comparator.naturalOrder())
        .or(() -> daysBefore(end, events).min(Comparator.naturalOrder()))
        .filter(start -> ChronoUnit.DAYS.between(start, end) >= MIN_GAP_DAYS)
        .map(
            start ->
                new Gap(
                    start,
                    end,
                    daysBefore(end, unstated).filter(start::isBefore).count(),
                    undated || daysBefore(end, possible).anyMatch(start::isBefore)));
  }

  /** Returns the last possible day of each event that may be before the end. */
  private static Stream<LocalDate> daysBefore(LocalDate end, List<ChronologyEvent> events) {
    return events.stream()
        .flatMap(event -> event.day().stream())
        .filter(day -> day.first().isBefore(end))
        .map(PartialDate::last);
  }

  /** States the gap, if there is one. */
  public Optional<String> finding() {
    return gap.map(
        found ->
            (found.doubtful()
                    ? "It is not known whether " + name + " was seen"
                    : "The listed events include no sighting of " + name)
                + " in the "
                + found.length()
                + (incident.isPresent() ? " before the incident" : " before they died"));
  }
}
