package org.candour.engine.retention;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MeetingEvent.MeetingCalled;
import org.candour.domain.journal.MeetingEvent.MeetingRescheduled;
import org.candour.domain.journal.RetentionEvent.HoldLifted;
import org.candour.domain.journal.RetentionEvent.HoldPlaced;
import org.candour.domain.journal.RetentionEvent.RetentionEnded;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.pathway.RetentionRules.RetentionPeriod;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.assessment.ReviewStatus;

/**
 * The retention status of a case, meeting or person.
 *
 * @param meeting the meeting id, if the record is a meeting
 * @param person the person id, if the record is a person
 * @param ended the start of the retention period; empty while a case is open or a person has an
 *     open-ended role
 * @param keptFor the period in the version in force today, whichever version the record started
 *     under; empty if not set
 * @param hold the entry of the active hold
 * @param erased the date of erasure, unless personal data has been added since
 * @param personal the personal values not yet erased
 */
public record RetentionStatus(
    Optional<String> meeting,
    Optional<PersonId> person,
    Optional<LocalDate> ended,
    Optional<RetentionPeriod> keptFor,
    Optional<JournalEntry> hold,
    Optional<LocalDate> erased,
    List<Erasure> personal) {

  public RetentionStatus {
    personal = List.copyOf(personal);
  }

  /** Returns the status of a case. */
  public static RetentionStatus of(
      List<JournalEntry> journal, Assessment assessment, RetentionRules retention) {
    List<String> types =
        assessment.mistake().isPresent()
            ? List.of()
            : assessment.reviews().stream().map(review -> review.type().id()).toList();
    return of(
        Optional.empty(),
        Optional.empty(),
        end(journal, assessment),
        assessment
            .matter()
            .map(matter -> retention.ofMatter(matter.type().id()))
            .orElseGet(() -> retention.ofCase(types)),
        journal,
        value -> true);
  }

  /**
   * Of a meeting, by {@link MeetingRecords its entries}. Notes and comments about a case go with
   * that case.
   */
  public static RetentionStatus of(
      String meeting, List<JournalEntry> entries, RetentionRules retention) {
    Optional<LocalDate> day = Optional.empty();
    for (JournalEntry entry : entries) {
      if (entry.effective() && entry.event() instanceof MeetingCalled meetingCalled) {
        day = Optional.of(meetingCalled.startsAt().day());
      } else if (entry.effective() && entry.event() instanceof MeetingRescheduled meetingMoved) {
        day = Optional.of(meetingMoved.startsAt().day());
      }
    }
    return of(
        Optional.of(meeting),
        Optional.empty(),
        day,
        retention.meetings(),
        entries,
        value -> MeetingRecords.casesOf(value, entries).isEmpty());
  }

  /** Returns the status of a person, from their entries in the partnership's journal. */
  public static RetentionStatus of(
      PersonId person,
      Optional<LocalDate> lastDay,
      List<JournalEntry> entries,
      RetentionRules retention) {
    return of(
        Optional.empty(), Optional.of(person), lastDay, retention.people(), entries, value -> true);
  }

  private static RetentionStatus of(
      Optional<String> meeting,
      Optional<PersonId> person,
      Optional<LocalDate> ended,
      Optional<RetentionPeriod> keptFor,
      List<JournalEntry> entries,
      Predicate<Erasure> belongsToRecord) {
    List<Erasure> personal = new ArrayList<>();
    Optional<LocalDate> erased = Optional.empty();
    for (JournalEntry entry : entries) {
      List<Erasure> erasures = personal(entry).stream().filter(belongsToRecord).toList();
      personal.addAll(erasures);
      if (entry.event() instanceof RetentionEnded) {
        erased = Optional.of(LondonTime.dayOf(entry.metadata().recorded()));
      } else if (!erasures.isEmpty() && !(entry.event() instanceof ValuesErased)) {
        erased = Optional.empty();
      }
    }
    return new RetentionStatus(meeting, person, ended, keptFor, hold(entries), erased, personal);
  }

  /** Returns an entry's personal values that have not been erased. */
  public static List<Erasure> personal(JournalEntry entry) {
    List<Erasure> all = new ArrayList<>();
    new TreeMap<>(entry.event().answers())
        .forEach(
            (field, value) -> {
              if (value instanceof Value.Personal personal
                  && !(personal.content() instanceof Value.Erased)) {
                all.add(new Erasure(entry.sequence(), field, personal.id()));
              }
            });
    return all;
  }

  /** Returns the sequence number of the earlier entry that an event corrects or erases from. */
  public static Optional<Long> targetEntry(JournalEvent event) {
    if (event instanceof ValuesErased valuesErased) {
      return valuesErased.erased().stream().findFirst().map(Erasure::place);
    }
    return event instanceof Corrected corrected
        ? Optional.of(corrected.sequence())
        : Optional.empty();
  }

  /** The entry that erased a record at the end of its retention period, if there is one. */
  public static Optional<JournalEntry> ended(List<JournalEntry> entries) {
    return entries.stream().filter(entry -> entry.event() instanceof RetentionEnded).findFirst();
  }

  /** Returns the active hold among one record's entries. */
  public static Optional<JournalEntry> hold(List<JournalEntry> entries) {
    return entries.stream()
        .filter(entry -> entry.event() instanceof HoldPlaced || entry.event() instanceof HoldLifted)
        .reduce((first, second) -> second)
        .filter(entry -> entry.event() instanceof HoldPlaced);
  }

  /** A case ends with the last of its steps and actions. */
  private static Optional<LocalDate> end(List<JournalEntry> journal, Assessment assessment) {
    if (assessment.mistake().isPresent()) {
      return assessment.mistake().map(openedByMistake -> openedByMistake.when().day());
    }
    List<ActionStatus> actions = assessment.plan().actions();
    if (!assessment.concluded()
        || actions.stream().anyMatch(action -> action.state().isOutstanding())) {
      return Optional.empty();
    }
    return Stream.of(
            journal.stream().limit(1).map(entry -> entry.metadata().happened()),
            assessment.reviews().stream().map(ReviewStatus::opened),
            assessment.closure().stream().map(CaseClosure::when),
            assessment.steps().flatMap(s -> s.met().stream()),
            actions.stream()
                .flatMap(action -> action.updates().stream())
                .map(ActionStatus.Update::when))
        .flatMap(eventTimes -> eventTimes.map(EventTime::day))
        .max(Comparator.naturalOrder());
  }

  /** Returns the last day of the retention period. */
  public Optional<LocalDate> until() {
    return ended.flatMap(day -> keptFor.map(retentionPeriod -> retentionPeriod.from(day)));
  }

  /** Returns whether the record has expired and has not been erased. */
  public boolean isExpired(LocalDate today) {
    return erased.isEmpty() && until().filter(today::isAfter).isPresent();
  }

  /** Explains how the last day is calculated, or why there is none. */
  public String explanation() {
    if (keptFor.isEmpty()) {
      return "A retention period is not set in the policy";
    }
    if (person.isPresent()) {
      return keptFor.get().displayText()
          + " after their leaving date"
          + ended.map(day -> ", " + LondonTime.format(day)).orElse("");
    }
    String from = meeting.isPresent() ? " after the meeting on " : " after the case ended on ";
    return keptFor.get().displayText()
        + ended.map(day -> from + LondonTime.format(day)).orElse(" after the case ends");
  }

  /** Explains the last day of a referral that no case has. */
  public String explanationForReferral() {
    String start =
        ended.map(day -> "it was declined on " + LondonTime.format(day)).orElse("it is declined");
    return keptFor
        .map(period -> period.displayText() + " after " + start)
        .orElseGet(this::explanation);
  }

  /** Returns the reason why the retention period prevents erasure today, if it does. */
  public Optional<Reason> tooEarly(LocalDate today) {
    if (erased.isPresent()) {
      return erased.map(day -> refusal("It was erased on " + LondonTime.format(day) + "."));
    }
    if (keptFor.isEmpty()) {
      return Optional.of(
          refusal(explanation() + ", so this record is never due for disposal.")
              .withRemedy("Add a retention period to your policy."));
    }
    Reason reason =
        until()
            .map(
                day ->
                    refusal(
                        "It must be kept until "
                            + LondonTime.format(day)
                            + ": "
                            + explanation()
                            + "."))
            .orElse(
                refusal(
                    person.isPresent()
                        ? "This person has not left: one of their roles has no end date."
                        : "The case has not ended: a task or action is still open."));
    return isExpired(today) ? Optional.empty() : Optional.of(reason.withRule(keptFor.get().rule()));
  }

  /**
   * Erasure is irreversible, so this refusal cannot be overridden by an enforcement level or a
   * stated reason.
   */
  static Reason refusal(String message) {
    return Reason.integrity("record", message);
  }
}
