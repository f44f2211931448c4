package org.candour.application.common.request;

import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.candour.application.common.store.CaseRow;

/**
 * A list of cases that loads them as it is iterated and holds one batch at a time. A batch is
 * limited in bytes as well as in cases, because one case with chronologies can be as large as a
 * thousand without. It can be read only inside the transaction that created it.
 *
 * @param <T> what is loaded of each case
 */
final class BatchedCases<T> extends AbstractList<T> {
  static final int MAX_CASES = 200;
  static final long MAX_BYTES = 4L << 20;

  private final List<CaseRow> rows;
  private final Function<List<String>, Map<String, Long>> sizes;
  private final Function<List<CaseRow>, List<T>> loader;

  private List<T> batch = List.of();
  private int batchStart;

  /**
   * Creates the list without reading anything.
   *
   * @param sizes the bytes of personal values by case id; a case without any may be absent
   */
  BatchedCases(
      List<CaseRow> rows,
      Function<List<String>, Map<String, Long>> sizes,
      Function<List<CaseRow>, List<T>> loader) {
    this.rows = List.copyOf(rows);
    this.sizes = sizes;
    this.loader = loader;
  }

  @Override
  public int size() {
    return rows.size();
  }

  @Override
  public T get(int index) {
    if (index < batchStart || index >= batchStart + batch.size()) {
      batch = List.of(); // so that two batches are never held
      batchStart = index;
      batch = loader.apply(batchFrom(index));
    }
    return batch.get(index - batchStart);
  }

  private List<CaseRow> batchFrom(int start) {
    List<CaseRow> candidates = rows.subList(start, Math.min(rows.size(), start + MAX_CASES));
    if (candidates.size() == 1) {
      return candidates;
    }
    Map<String, Long> bytes = sizes.apply(candidates.stream().map(CaseRow::id).toList());
    long total = 0;
    int count = 0;
    for (CaseRow row : candidates) {
      total += bytes.getOrDefault(row.id(), 0L);
      if (count > 0 && total > MAX_BYTES) {
        break;
      }
      count++;
    }
    return candidates.subList(0, count);
  }
}
