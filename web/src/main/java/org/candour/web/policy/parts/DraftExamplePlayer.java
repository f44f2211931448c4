package org.candour.web.policy.parts;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.review.DraftReview;

/**
 * Runs the examples of drafts on one background thread. Hundreds of examples take seconds, so pages
 * wait for a limited time. Recent results are cached by text.
 */
@ApplicationScoped
public class DraftExamplePlayer {
  private static final int CACHE_SIZE = 8;

  /** How long a page waits for the results. A fix, which needs them, waits longer. */
  static final Duration PAGE_TIMEOUT = Duration.ofSeconds(15);

  static final Duration FIX_TIMEOUT = Duration.ofSeconds(45);

  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(
          task -> {
            Thread thread = new Thread(task, "examples of drafts");
            thread.setDaemon(true);
            return thread;
          });

  private final Map<Run, CompletableFuture<DraftReview>> results =
      new LinkedHashMap<>(CACHE_SIZE, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Run, CompletableFuture<DraftReview>> eldest) {
          return size() > CACHE_SIZE;
        }
      };

  private record Run(String base, PolicyText policy) {}

  /**
   * Returns the review of a draft, or empty if its examples are still running after the timeout.
   *
   * @param base the text of the version that it amends
   */
  Optional<DraftReview> review(
      String base, PolicyText policy, Supplier<DraftReview> review, Duration timeout) {
    CompletableFuture<DraftReview> run;
    synchronized (results) {
      run =
          results.computeIfAbsent(
              new Run(base, policy), key -> CompletableFuture.supplyAsync(review, executor));
    }
    return run.thenApply(Optional::of)
        .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  @PreDestroy
  void stop() {
    executor.shutdownNow();
  }
}
