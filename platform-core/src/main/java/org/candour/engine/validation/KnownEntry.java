package org.candour.engine.validation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.Provenance;
import org.candour.domain.time.EventTime;

/** An entry with later corrections applied. The stored entry itself remains as it was validated. */
public record KnownEntry(
    JournalEntry entry,
    JournalEvent event,
    EventTime happened,
    boolean withdrawn,
    boolean confirmed) {
  static List<KnownEntry> withCorrections(List<JournalEntry> journal) {
    List<KnownEntry> known = new ArrayList<>(journal.size());
    for (JournalEntry entry : journal) {

      KnownEntry next =
          new KnownEntry(entry, entry.event(), entry.metadata().happened(), false, false);
      known.add(next);
      if (entry.event() instanceof Corrected correction && entry.effective()) {
        replace(known, correction.sequence(), earlier -> earlier.corrected(correction))
            .filter(KnownEntry::withdrawn)
            .flatMap(KnownEntry::confirmedBy)
            .ifPresent(sequence -> replace(known, sequence, earlier -> earlier.confirmed(false)));
      } else if (entry.event() instanceof MeetingRecordAnswered) {
        confirmedBy(next)
            .ifPresent(sequence -> replace(known, sequence, earlier -> earlier.confirmed(true)));
      }
    }
    return known;
  }

  /** Changes and returns an entry, which a filtered journal may lack. */
  private static Optional<KnownEntry> replace(
      List<KnownEntry> known, long sequence, UnaryOperator<KnownEntry> change) {
    for (int index = known.size() - 1; index >= 0; index--) {
      if (known.get(index).sequence() == sequence) {
        known.set(index, change.apply(known.get(index)));
        return Optional.of(known.get(index));
      }
    }
    return Optional.empty();
  }

  /** Returns the sequence number of the entry that this one confirms, if any. */
  private static Optional<Long> confirmedBy(KnownEntry known) {
    return known.event() instanceof MeetingRecordAnswered recordAnswered
            && recordAnswered.answer() == MeetingRecordAnswered.Answer.CONFIRMED
        ? Optional.of(recordAnswered.sequence())
        : Optional.empty();
  }

  private KnownEntry confirmed(boolean now) {
    return new KnownEntry(entry, event, happened, withdrawn, now);
  }

  KnownEntry corrected(Corrected by) {
    if (by.field().equals(Corrected.WITHDRAWN)) {
      return new KnownEntry(entry, event, happened, true, confirmed);
    }
    if (by.field().equals(Corrected.HAPPENED)) {
      Value value = by.answers().get(Corrected.HAPPENED);
      EventTime when = value == null ? happened : value.moment().orElse(happened);
      return new KnownEntry(entry, event, when, withdrawn, confirmed);
    }
    Value value = by.answers().get(by.field());
    Map<String, Value> answers = new HashMap<>(event.answers());
    if (value != null) {
      answers.put(by.field(), value);
    }
    return new KnownEntry(entry, event.withAnswers(answers), happened, withdrawn, confirmed);
  }

  /**
   * Returns whether the entry has effect and has not been withdrawn. Accepted acts and compliant
   * reports have effect.
   */
  public boolean isActive() {
    return hasEffect() && !withdrawn;
  }

  /** Returns whether the entry was effective when recorded, or has been confirmed since. */
  public boolean hasEffect() {
    return entry.effective() || confirmed;
  }

  /** Returns whether the entry lacks only a confirmation, and breaches no rule. */
  public boolean awaitsConfirmation() {
    return !hasEffect()
        && !withdrawn
        && entry.verdict().marks().stream().noneMatch(m -> m.kind() == EntryFlag.Kind.BREACH);
  }

  /** Returns the last instant at which it can have happened, which is before it was recorded. */
  public Instant latest() {
    Instant recorded = entry.metadata().recorded();
    return happened.last().isAfter(recorded) ? recorded : happened.last();
  }

  public long sequence() {
    return entry.sequence();
  }

  /** Correcting the date of an undated step gives it one. */
  public Provenance provenance() {
    if (!isOutside()) {
      return Provenance.IN_SERVICE;
    }
    return entry.verdict().has(EntryFlag.Kind.UNDATED)
            && happened.equals(entry.metadata().happened())
        ? Provenance.OUTSIDE_UNDATED
        : Provenance.OUTSIDE;
  }

  /** Whether it was done before its review was added to the service. */
  public boolean isOutside() {
    return entry.verdict().has(EntryFlag.Kind.OUTSIDE);
  }
}
