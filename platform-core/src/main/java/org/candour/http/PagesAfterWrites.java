package org.candour.http;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.candour.application.common.cdi.SingletonBean;

/**
 * The pages to which this node has just sent users after a write. Refusing such a page would look
 * like a failed save, so each is admitted once without queuing. They are kept here rather than in a
 * cookie, which a client could forge.
 */
@SingletonBean
public class PagesAfterWrites {
  private static final Duration LIFETIME = Duration.ofMinutes(1);
  private static final int MAX_SIZE = 10_000;

  private record Visit(String user, String path) {}

  private final ConcurrentMap<Visit, Integer> expected =
      Caffeine.newBuilder()
          .expireAfterWrite(LIFETIME)
          .maximumSize(MAX_SIZE)
          .<Visit, Integer>build()
          .asMap();

  void expect(String user, String path) {
    expected.merge(new Visit(user, path), 1, Integer::sum);
  }

  /** Returns whether this visit was expected, and if so expects one fewer. */
  boolean claim(String user, String path) {
    AtomicBoolean found = new AtomicBoolean();
    expected.computeIfPresent(
        new Visit(user, path),
        (visit, count) -> {
          found.set(true);
          return count == 1 ? null : count - 1;
        });
    return found.get();
  }
}
