package org.candour.web.common.rendering;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.velocity.util.introspection.Info;
import org.apache.velocity.util.introspection.SecureUberspector;
import org.apache.velocity.util.introspection.VelPropertyGet;
import org.jspecify.annotations.Nullable;

/**
 * Caches the getter that {@link SecureUberspector} finds for a class and a property. Velocity's own
 * cache lasts for one rendering only.
 */
public final class CachingUberspector extends SecureUberspector {
  private final Map<Class<?>, Map<String, VelPropertyGet>> getters = new ConcurrentHashMap<>();

  @Override
  public @Nullable VelPropertyGet getPropertyGet(
      @Nullable Object target, String property, Info location) {
    if (target == null || target instanceof Class) {
      return super.getPropertyGet(target, property, location);
    }
    return getters
        .computeIfAbsent(target.getClass(), type -> new ConcurrentHashMap<>())
        .computeIfAbsent(property, name -> super.getPropertyGet(target, name, location));
  }
}
