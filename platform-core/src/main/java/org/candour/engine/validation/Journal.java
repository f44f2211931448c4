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
import java.util.function.Supplier;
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
  private final Map<Object, Derivation> derived = new ConcurrentHashMap<>();
  private final Map<Class<?>, Object> inherited;

  private final @Nullable Journal whole;

  private Journal(List<JournalEntry> entries) {
    this(entries, null);
  }

  private Journal(List<JournalEntry> entries, @Nullable Journal whole) {
    this(entries, whole, new ConcurrentHashMap<>());
  }

  private Journal(
      List<JournalEntry> entries, @Nullable Journal whole, Map<Class<?>, Object> inherited) {
    this.inherited = inherited;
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

  /** Returns these entries as a whole journal, as if their case had no others. */
  public Journal alone() {
    return whole == null ? this : derive(Journal.class, part -> new Journal(entries));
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
    return kind.cast(derived(kind, derivation));
  }

  /** The same for something that also depends on one other value. */
  public <T> T derive(Class<T> kind, Object input, Function<Journal, T> derivation) {
    return kind.cast(derived(List.of(kind, input), derivation));
  }

  private Object derived(Object key, Function<Journal, ?> derivation) {
    return derived.computeIfAbsent(key, any -> new Derivation()).of(this, derivation);
  }

  /** It runs outside the map's lock, so that one derivation can start another. */
  private static final class Derivation {
    private @Nullable Object result;

    synchronized Object of(Journal journal, Function<Journal, ?> derivation) {
      if (result == null) {
        result = derivation.apply(journal);
      }
      return result;
    }
  }

  /**
   * Returns an object that this journal shares with every journal that {@linkplain #plus extends}
   * it, so that work on its entries need not be repeated after each append. An append may be rolled
   * back, so the object must check that an entry is the one that it worked on.
   */
  public <T> T inherited(Class<T> kind, Supplier<T> creation) {
    return kind.cast(inherited.computeIfAbsent(kind, absent -> creation.get()));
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
    if (sequence < 1) {
      return Optional.empty();
    }
    List<KnownEntry> all = known();
    // A whole journal has no gaps, so only a filtered one needs searching.
    if (sequence <= all.size()) {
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
    return new Journal(longer, null, inherited);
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
