package org.candour.framework;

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
 * The parts of one kind of a framework, by id and in its order. They never change, so what follows
 * from them alone is worked out once: every case asks for it again.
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

  /** What follows from these parts and nothing else, under a name that stands for it alone. */
  @SuppressWarnings("unchecked")
  <R> R derived(String name, Supplier<R> how) {
    return (R) derived.computeIfAbsent(name, unused -> how.get());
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
