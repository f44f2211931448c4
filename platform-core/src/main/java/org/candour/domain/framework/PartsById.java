package org.candour.domain.framework;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, ordered map of one kind of framework element by id. It caches derived values,
 * because every case needs them.
 */
final class PartsById<T> extends AbstractMap<String, T> {
  private final Map<String, T> byId;
  private final List<T> inOrder;
  private final Map<String, Object> derived = new ConcurrentHashMap<>();

  private PartsById(Map<String, T> parts) {
    this.byId = Collections.unmodifiableMap(new LinkedHashMap<>(parts));
    this.inOrder = List.copyOf(byId.values());
  }

  static <T> PartsById<T> of(Map<String, T> parts) {
    return parts instanceof PartsById<T> already ? already : new PartsById<>(parts);
  }

  /**
   * Computes and caches a value that depends only on these elements. The name must be unique to
   * that value.
   */
  @SuppressWarnings("unchecked")
  <R> R derived(String name, Supplier<R> supplier) {
    return (R) derived.computeIfAbsent(name, unused -> supplier.get());
  }

  @Override
  public @Nullable T get(Object id) {
    return byId.get(id);
  }

  @Override
  public boolean containsKey(Object id) {
    return byId.containsKey(id);
  }

  @Override
  public Set<String> keySet() {
    return byId.keySet();
  }

  @Override
  public List<T> values() {
    return inOrder;
  }

  @Override
  public Set<Entry<String, T>> entrySet() {
    return byId.entrySet();
  }
}
