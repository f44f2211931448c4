package org.candour.engine.validation;

import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.journal.JournalEntry;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one journal, in order. It applies their corrections once, however often it is
 * asked.
 *
 * <p>The part of a journal that one person may see is a journal of its own. It can remember the
 * {@linkplain #whole whole}, from which alone protections are worked out.
 */
public final class Journal extends AbstractList<JournalEntry> implements RandomAccess {
  private final List<JournalEntry> entries;
  private volatile @Nullable List<KnownEntry> known;
  private final Map<Class<?>, Object> derived = new ConcurrentHashMap<>();

  private final @Nullable Journal whole;

  private Journal(List<JournalEntry> entries) {
    this(entries, null);
  }

  private Journal(List<JournalEntry> entries, @Nullable Journal whole) {
    this.entries = List.copyOf(entries);
    this.whole = whole;
  }

  /** Returns the same instance if the entries are already a journal. */
  public static Journal of(List<JournalEntry> entries) {
    return entries instanceof Journal journal ? journal : new Journal(entries);
  }

  /** Returns what a reader is shown of this journal, which is protected as the whole is. */
  public Journal part(List<JournalEntry> shown) {
    // A reader who is shown everything shares what has been derived from it.
    return entries.equals(shown) ? this : new Journal(shown, whole());
  }

  /**
   * Returns the journal of which this is a {@linkplain #part part}, or else this one. It is for
   * working out what to withhold, and must never be shown.
   */
  public Journal whole() {
    return whole == null ? this : whole;
  }

  /** Returns every entry with its corrections applied. */
  public List<KnownEntry> known() {
    List<KnownEntry> corrected = known;
    if (corrected == null) {
      corrected = List.copyOf(KnownEntry.withCorrections(entries));
      known = corrected;
    }
    return corrected;
  }

  /**
   * Returns something that is slow to derive and depends on these entries alone, deriving it once.
   */
  public <T> T derive(Class<T> kind, Function<Journal, T> derivation) {
    return kind.cast(derived.computeIfAbsent(kind, absent -> derivation.apply(this)));
  }

  /** Returns the journal as it was at an instant. */
  public Journal asOf(Instant instant) {
    for (int index = 0; index < entries.size(); index++) {
      if (entries.get(index).metadata().recorded().isAfter(instant)) {
        return new Journal(entries.subList(0, index), whole);
      }
    }
    return this;
  }

  /** Returns the entries that have effect and are not withdrawn. */
  public Stream<KnownEntry> active() {
    return known().stream().filter(KnownEntry::isActive);
  }

  /** Returns their events of one kind, as corrected. */
  public <E> Stream<E> active(Class<E> kind) {
    return activeEntries(kind).map(entry -> kind.cast(entry.event()));
  }

  /** Returns the active entries whose events are of one kind. */
  public Stream<KnownEntry> activeEntries(Class<?> kind) {
    return known().stream().filter(entry -> kind.isInstance(entry.event()) && entry.isActive());
  }

  /** Finds an entry by its sequence number. */
  public Optional<KnownEntry> find(long sequence) {
    List<KnownEntry> all = known();
    // A whole journal has no gaps, so only a filtered one needs searching.
    if (sequence >= 1 && sequence <= all.size()) {
      KnownEntry candidate = all.get((int) sequence - 1);
      if (candidate.sequence() == sequence) {
        return Optional.of(candidate);
      }
    }
    return all.stream().filter(entry -> entry.sequence() == sequence).findFirst();
  }

  /** Returns a new journal with these entries appended. */
  public Journal plus(List<JournalEntry> more) {
    List<JournalEntry> longer = new ArrayList<>(entries);
    longer.addAll(more);
    return new Journal(longer);
  }

  @Override
  public JournalEntry get(int index) {
    return entries.get(index);
  }

  @Override
  public int size() {
    return entries.size();
  }

  @Override
  public Iterator<JournalEntry> iterator() {
    return entries.iterator();
  }
}
