package org.candour.application.common.request;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.common.store.Batches;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.CaseWordsRepository;
import org.candour.application.common.store.CaseWordsRepository.WordsRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredValue;
import org.candour.application.common.words.Clues;
import org.candour.application.common.words.WordFilter;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Selects cases by the words in their personal values, without checking access or reading a
 * journal.
 *
 * <p>A case's words are those of its stored {@link WordFilter}, and of any values that came after
 * it. A filter that is old or missing therefore costs time, but never loses a match.
 */
public final class CaseWords {
  /** A save stores a new filter each time that a case has grown by this much. */
  private static final int GROWTH_BYTES = 32 << 10;

  /** How many stored filters are read at once. Each has at most 1 MB. */
  private static final int FILTER_BATCH = 50;

  private final PartnershipId partnership;
  private final Store.Tx tx;
  private final IdentifierCache cache;

  /** The cases that this transaction has written to, whose rows may have an earlier tag. */
  private final Set<String> written;

  CaseWords(PartnershipId partnership, Store.Tx tx, IdentifierCache cache, Set<String> written) {
    this.partnership = partnership;
    this.tx = tx;
    this.cache = cache;
    this.written = written;
  }

  /** Returns those of these cases that may have the clues, in the same order. */
  public List<CaseRow> mayHave(Clues clues, List<CaseRow> rows) {
    if (clues.isEmpty()) {
      return List.of();
    }
    Map<String, Boolean> found = new HashMap<>();
    List<CaseRow> unread = new ArrayList<>();
    for (CaseRow row : rows) {
      if (!written.contains(row.id())) {
        cache
            .words(partnership, row)
            .ifPresentOrElse(
                filters -> found.put(row.id(), clues.mayBeIn(filters)), () -> unread.add(row));
      }
    }
    for (List<CaseRow> batch : Batches.of(unread, FILTER_BATCH)) {
      filtersOf(batch)
          .forEach(
              (row, filters) -> {
                cache.putWords(partnership, row, filters);
                found.put(row.id(), clues.mayBeIn(filters));
              });
    }
    return rows.stream().filter(row -> found.getOrDefault(row.id(), true)).toList();
  }

  private Map<CaseRow, List<WordFilter>> filtersOf(List<CaseRow> rows) {
    Map<String, WordsRow> stored =
        repository().of(partnership, ids(rows)).stream()
            .collect(Collectors.toMap(WordsRow::caseId, Function.identity()));
    Map<CaseRow, List<WordFilter>> filters = new HashMap<>();
    Map<String, Long> outdated = new LinkedHashMap<>();
    List<CaseRow> without = new ArrayList<>();
    for (CaseRow row : rows) {
      WordsRow words = stored.get(row.id());
      if (words == null) {
        without.add(row);
      } else if (!words.tag().equals(row.tag())) {
        outdated.put(row.id(), words.sequence());
      }
    }
    Map<String, List<StoredValue>> later = byCase(repository().valuesAfter(partnership, outdated));
    for (CaseRow row : rows) {
      WordsRow words = stored.get(row.id());
      if (words != null) {
        WordFilter earlier = WordFilter.parse(words.bits());
        List<StoredValue> since = later.get(row.id());
        filters.put(row, since == null ? List.of(earlier) : List.of(earlier, WordFilter.of(since)));
      }
    }
    List<List<StoredValue>> values = valuesOf(without);
    for (int i = 0; i < without.size(); i++) {
      filters.put(without.get(i), List.of(WordFilter.of(values.get(i))));
    }
    return filters;
  }

  /**
   * Returns those of these cases that have a matching value. It reads all their values, so pass it
   * only the cases that {@link #mayHave} a match unless every one must be read.
   */
  public List<CaseRow> withValue(Predicate<StoredValue> match, List<CaseRow> rows) {
    List<List<StoredValue>> values = valuesOf(rows);
    return IntStream.range(0, rows.size())
        .filter(i -> values.get(i).stream().anyMatch(match))
        .mapToObj(rows::get)
        .toList();
  }

  /**
   * Stores new filters for those of these cases that have not changed since their rows were read.
   */
  public void rebuild(List<CaseRow> rows) {
    List<List<StoredValue>> values = valuesOf(rows);
    List<WordsRow> built = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      built.add(build(rows.get(i).id(), rows.get(i).tag(), values.get(i)));
    }
    for (int i = 0; i < rows.size(); i++) {
      // The lock keeps an erasure from passing between the reading of the words and their storing.
      if (tx.cases().lock(partnership, rows.get(i))) {
        repository().put(partnership, built.get(i));
      }
    }
  }

  /** Makes a case that grows pay for its own words, so that searches find little left to read. */
  void grown(String caseId, ByteString tag, List<StoredValue> before, List<StoredValue> after) {
    if (StoredValue.bytesIn(after) / GROWTH_BYTES > StoredValue.bytesIn(before) / GROWTH_BYTES) {
      repository().put(partnership, build(caseId, tag, after));
    }
  }

  private static WordsRow build(String caseId, ByteString tag, List<StoredValue> values) {
    long last = values.stream().mapToLong(StoredValue::sequence).max().orElse(0);
    return new WordsRow(caseId, tag, last, WordFilter.of(values).stored());
  }

  /** Each case's values, which are read in batches as the list is iterated. */
  private List<List<StoredValue>> valuesOf(List<CaseRow> rows) {
    return new BatchedCases<>(
        rows,
        caseIds -> tx.journals().valueSizes(partnership, caseIds),
        batch -> {
          Map<String, List<StoredValue>> values =
              byCase(tx.journals().valuesOfAll(partnership, ids(batch)));
          return batch.stream().map(row -> values.getOrDefault(row.id(), List.of())).toList();
        });
  }

  private static Map<String, List<StoredValue>> byCase(List<StoredValue> values) {
    return values.stream().collect(Collectors.groupingBy(StoredValue::subject));
  }

  private static List<String> ids(List<CaseRow> rows) {
    return rows.stream().map(CaseRow::id).toList();
  }

  private CaseWordsRepository repository() {
    return tx.repository(CaseWordsRepository.class);
  }
}
