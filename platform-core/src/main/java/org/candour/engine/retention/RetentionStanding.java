package org.candour.engine.retention;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.criteria.Value;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.ReviewStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.Erasure;
import org.candour.journal.Happening.HoldLifted;
import org.candour.journal.Happening.HoldPlaced;
import org.candour.journal.Happening.MeetingCalled;
import org.candour.journal.Happening.MeetingMoved;
import org.candour.journal.Happening.RetentionEnded;
import org.candour.journal.Happening.ValuesErased;
import org.candour.pathway.Retention;
import org.candour.pathway.Retention.KeptFor;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.time.When;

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
public record RetentionStanding(
    Optional<String> meeting,
    Optional<PersonId> person,
    Optional<LocalDate> ended,
    Optional<KeptFor> keptFor,
    Optional<Entry> hold,
    Optional<LocalDate> erased,
    List<Erasure> personal) {

  public RetentionStanding {
    personal = List.copyOf(personal);
  }

  /** Returns the status of a case. */
  public static RetentionStanding of(List<Entry> journal, Assessment now, Retention retention) {
    List<String> types =
        now.mistake().isPresent()
            ? List.of()
            : now.reviews().stream().map(review -> review.type().id()).toList();
    return of(
        Optional.empty(),
        Optional.empty(),
        end(journal, now),
        retention.ofCase(types),
        journal,
        value -> true);
  }

  /**
   * Of a meeting, by {@link MeetingRecords its entries}. Notes and comments about a case go with
   * that case.
   */
  public static RetentionStanding of(String meeting, List<Entry> entries, Retention retention) {
    Optional<LocalDate> day = Optional.empty();
    for (Entry entry : entries) {
      if (entry.effective() && entry.what() instanceof MeetingCalled it) {
        day = Optional.of(it.startsAt().day());
      } else if (entry.effective() && entry.what() instanceof MeetingMoved it) {
        day = Optional.of(it.startsAt().day());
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
  public static RetentionStanding of(
      PersonId person, Optional<LocalDate> lastDay, List<Entry> entries, Retention retention) {
    return of(
        Optional.empty(), Optional.of(person), lastDay, retention.people(), entries, value -> true);
  }

  private static RetentionStanding of(
      Optional<String> meeting,
      Optional<PersonId> person,
      Optional<LocalDate> ended,
      Optional<KeptFor> keptFor,
      List<Entry> entries,
      Predicate<Erasure> belongsToRecord) {
    List<Erasure> personal = new ArrayList<>();
    Optional<LocalDate> erased = Optional.empty();
    for (Entry entry : entries) {
      List<Erasure> its = personal(entry).stream().filter(belongsToRecord).toList();
      personal.addAll(its);
      if (entry.what() instanceof RetentionEnded) {
        erased = Optional.of(Civil.dayOf(entry.stamp().recorded()));
      } else if (!its.isEmpty() && !(entry.what() instanceof ValuesErased)) {
        erased = Optional.empty();
      }
    }
    return new RetentionStanding(meeting, person, ended, keptFor, hold(entries), erased, personal);
  }

  /** Returns an entry's personal values that have not been erased. */
  public static List<Erasure> personal(Entry entry) {
    List<Erasure> all = new ArrayList<>();
    new TreeMap<>(entry.what().answers())
        .forEach(
            (field, value) -> {
              if (value instanceof Value.Personal it && !(it.content() instanceof Value.Erased)) {
                all.add(new Erasure(entry.place(), field, it.id()));
              }
            });
    return all;
  }

  /** Returns the sequence number of the earlier entry that an event corrects or erases from. */
  public static Optional<Long> about(Happening what) {
    if (what instanceof ValuesErased it) {
      return it.erased().stream().findFirst().map(Erasure::place);
    }
    return what instanceof Corrected it ? Optional.of(it.place()) : Optional.empty();
  }

  /** The entry that erased a record at the end of its retention period, if there is one. */
  public static Optional<Entry> ended(List<Entry> entries) {
    return entries.stream().filter(entry -> entry.what() instanceof RetentionEnded).findFirst();
  }

  /** Returns the active hold among one record's entries. */
  public static Optional<Entry> hold(List<Entry> entries) {
    return entries.stream()
        .filter(entry -> entry.what() instanceof HoldPlaced || entry.what() instanceof HoldLifted)
        .reduce((first, second) -> second)
        .filter(entry -> entry.what() instanceof HoldPlaced);
  }

  /** A case ends with the last of its steps and actions. */
  private static Optional<LocalDate> end(List<Entry> journal, Assessment now) {
    if (now.mistake().isPresent()) {
      return now.mistake().map(its -> its.when().day());
    }
    List<ActionStanding> actions = now.plan().actions();
    if (!now.concluded()
        || actions.stream().anyMatch(one -> one.state().isOpen() || one.state().waits())) {
      return Optional.empty();
    }
    return Stream.of(
            journal.stream().limit(1).map(entry -> entry.stamp().happened()),
            now.reviews().stream().map(ReviewStanding::opened),
            now.all().stream().flatMap(its -> its.steps().stream()).flatMap(s -> s.met().stream()),
            actions.stream().flatMap(one -> one.said().stream()).map(ActionStanding.Said::when))
        .flatMap(some -> some.map(When::day))
        .max(Comparator.naturalOrder());
  }

  /** Returns the last day of the retention period. */
  public Optional<LocalDate> until() {
    return ended.flatMap(day -> keptFor.map(its -> its.from(day)));
  }

  /** Returns whether the record has expired and has not been erased. */
  public boolean isPast(LocalDate today) {
    return erased.isEmpty() && until().filter(today::isAfter).isPresent();
  }

  /** Explains how the last day is calculated, or why there is none. */
  public String counted() {
    if (keptFor.isEmpty()) {
      return "How long it is kept is not set by this framework";
    }
    if (person.isPresent()) {
      return keptFor.get().words()
          + " after their last day"
          + ended.map(day -> ", " + Civil.words(day)).orElse("");
    }
    String from = meeting.isPresent() ? " after the meeting of " : " after the case ended on ";
    return keptFor.get().words()
        + ended.map(day -> from + Civil.words(day)).orElse(" after the case ends");
  }

  /** Returns the reason why the retention period prevents erasure today, if it does. */
  public Optional<Reason> tooEarly(LocalDate today) {
    if (erased.isPresent()) {
      return erased.map(day -> refusal("It was erased on " + Civil.words(day) + "."));
    }
    if (keptFor.isEmpty()) {
      return Optional.of(
          refusal(counted() + ", so it is never past its time.")
              .toMend("Say in your policy how long such records are kept."));
    }
    Reason reason =
        until()
            .map(day -> refusal("It is kept until " + Civil.words(day) + ": " + counted() + "."))
            .orElse(
                refusal(
                    person.isPresent()
                        ? "They have not left: an appointment of theirs has no last day."
                        : "The case has not ended: a step or an action is still open."));
    return isPast(today) ? Optional.empty() : Optional.of(reason.restingOn(keptFor.get().rule()));
  }

  /**
   * Erasure is irreversible, so this refusal cannot be overridden by an enforcement level or a
   * stated reason.
   */
  static Reason refusal(String says) {
    return Reason.integrity("record", says);
  }
}
