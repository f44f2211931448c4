package org.candour.engine.progress;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A list that is worked out when it is first read. Most assessments are made to judge an entry or
 * to derive rows, and are shown to nobody. What it is worked out of must not change.
 */
public final class WhenRead<T> extends AbstractList<T> implements RandomAccess {
  private final Supplier<List<T>> how;
  private volatile @Nullable List<T> known;

  public WhenRead(Supplier<List<T>> how) {
    this.how = how;
  }

  /** A list that does not change, without working it out for that. */
  public static <T> List<T> orCopy(List<T> list) {
    return list instanceof WhenRead ? list : List.copyOf(list);
  }

  private List<T> all() {
    List<T> all = known;
    if (all == null) {
      all = List.copyOf(how.get());
      known = all;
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
