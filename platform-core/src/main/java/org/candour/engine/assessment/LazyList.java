package org.candour.engine.assessment;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A list computed on first access. Most assessments are made for validation or projections and are
 * never displayed. The supplier's inputs must be immutable.
 */
public final class LazyList<T> extends AbstractList<T> implements RandomAccess {
  private final Supplier<List<T>> supplier;
  private volatile @Nullable List<T> computed;

  public LazyList(Supplier<List<T>> supplier) {
    this.supplier = supplier;
  }

  /** Returns an immutable list, without forcing a lazy one to be computed. */
  public static <T> List<T> orCopy(List<T> list) {
    return list instanceof LazyList ? list : List.copyOf(list);
  }

  private List<T> all() {
    List<T> all = computed;
    if (all == null) {
      all = List.copyOf(supplier.get());
      computed = all;
    }
    return all;
  }

  @Override
  public T get(int index) {
    return all().get(index);
  }

  @Override
  public int size() {
    return all().size();
  }
}
