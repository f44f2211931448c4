package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.StepEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The delays of one review, oldest first. A policy may have its own questions about a delay, and
 * their answers are read as the same record.
 */
public final class DelayHistory {
  private final List<Delay> delays = new ArrayList<>();
  private long started;
  private Optional<GivenReason> reason = Optional.empty();

  /** A reason, and the entry that holds it. Only a {@link DelayEvent}'s was checked for names. */
  public record GivenReason(KnownEntry entry, Value value) {}

  /** The ids of a review type's own questions about a delay. */
  private record OwnQuestions(Set<String> whether, Set<String> why) {}

  /** Creates the history of a record that cannot be delayed. */
  DelayHistory() {}

  DelayHistory(Journal journal, String review, ReviewType type, Meanings meanings) {
    OwnQuestions own =
        type.derivedFromSteps(OwnQuestions.class, () -> ownQuestions(type, meanings));
    Stream<KnownEntry> entries =
        own.whether().isEmpty()
                && journal.activeEntries(DelayEvent.DelayStarted.class).findAny().isEmpty()
            ? Stream.empty()
            : journal.active();
    entries
        .filter(
            known -> ReviewJournalIndex.reviewOf(known.event()).map(review::equals).orElse(true))
        .forEach(known -> read(known, own));
  }

  /** Returns the latest reason for a review's latest delay, if this journal holds it. */
  public static Optional<GivenReason> reason(
      Journal journal, ReviewStatus review, Meanings meanings) {
    return new DelayHistory(journal, review.review(), review.type(), meanings).reason;
  }

  private static OwnQuestions ownQuestions(ReviewType type, Meanings meanings) {
    List<Field> asked =
        type.steps().stream()
            .flatMap(step -> step.questions().stream())
            .map(PathwayQuestion::field)
            .toList();
    Stream<String> tested =
        type.steps().stream()
            .flatMap(step -> step.guard().onlyWhen().stream())
            .flatMap(Criterion::factIds);
    return new OwnQuestions(
        Stream.concat(asked.stream().map(Field::id), tested)
            .filter(id -> meanings.of(id) == Meaning.DELAYED)
            .collect(Collectors.toSet()),
        asked.stream()
            .filter(field -> field.meaning() == Meaning.DELAY_REASON)
            .map(Field::id)
            .collect(Collectors.toSet()));
  }

  List<Delay> all() {
    return List.copyOf(delays);
  }

  /**
   * Returns the delays, none of which outlasts the review. A policy's own question is about the
   * time that the report takes, so that delay also ends at sign-off.
   */
  public List<Delay> until(Optional<LocalDate> ended, Supplier<Optional<LocalDate>> signedOff) {
    return delays.stream()
        .map(
            delay ->
                delay.reviewBy().isEmpty()
                    ? signedOff.get().map(delay::endedBy).orElse(delay)
                    : delay)
        .map(delay -> ended.map(delay::endedBy).orElse(delay))
        .toList();
  }

  /** Returns the sequence number of the entry that started the latest delay, or 0. */
  long started() {
    return started;
  }

  private void read(KnownEntry known, OwnQuestions own) {
    JournalEvent event = known.event();
    if (event instanceof DelayEvent.Details details) {
      if (event instanceof DelayEvent.DelayStarted) {
        // One may still be open, if the entry that ended it was withdrawn.
        delays.replaceAll(delay -> delay.endedBy(details.since()));
      }
      if (event instanceof DelayEvent.DelayStarted || Delay.open(delays).isPresent()) {
        put(
            new Delay(
                details.cause(),
                details.since(),
                Optional.of(details.reviewBy()),
                Optional.empty()),
            known);
        readReason(known, DelayEvent.REASON);
      }
    } else if (event instanceof DelayEvent.DelayEnded end) {
      delays.replaceAll(delay -> delay.endedBy(end.ended()));
    } else if (event instanceof ReviewEvent || event instanceof StepEvent) {
      own.whether().forEach(id -> readAnswer(known, id));
      own.why().forEach(id -> readReason(known, id));
    }
  }

  /** Answering no does not end a delay that has been recorded in full. */
  private void readAnswer(KnownEntry known, String id) {
    Value value = known.event().answers().get(id);
    if (value != null && value.open() instanceof Value.YesNo answer) {
      LocalDate day = known.happened().day();
      if (!answer.yes()) {
        delays.replaceAll(delay -> delay.reviewBy().isEmpty() ? delay.endedBy(day) : delay);
      } else if (Delay.open(delays).isEmpty()) {
        LocalDate since =
            delays.stream()
                .flatMap(delay -> delay.ended().stream())
                .filter(day::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(day);
        put(new Delay(DelayKind.OTHER, since, Optional.empty(), Optional.empty()), known);
      }
    }
  }

  private void readReason(KnownEntry known, String id) {
    Value value = known.event().answers().get(id);
    if (value != null) {
      reason = Optional.of(new GivenReason(known, value));
    }
  }

  private void put(Delay delay, KnownEntry known) {
    if (!delays.removeIf(Delay::isOpen)) {
      started = known.sequence();
      reason = Optional.empty();
    }
    delays.add(delay);
  }
}
