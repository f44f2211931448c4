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
import org.candour.application.store.policy.PolicyText;
import org.candour.config.example.ExampleSuite;
import org.candour.config.repair.ExampleProblems;
import org.candour.domain.framework.Framework;

/**
 * Runs the examples of drafts on one background thread. Hundreds of examples take seconds, so pages
 * wait only briefly. Recent results are cached by text.
 */
@ApplicationScoped
public class DraftExamplePlayer {
  private static final int CACHE_SIZE = 16;

  /** How long a page waits for the results. A fix, which needs them, waits longer. */
  static final Duration PAGE_TIMEOUT = Duration.ofMillis(1500);

  static final Duration FIX_TIMEOUT = Duration.ofSeconds(45);

  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(
          task -> {
            Thread thread = new Thread(task, "examples of drafts");
            thread.setDaemon(true);
            return thread;
          });

  private final Map<PolicyText, CompletableFuture<ExampleProblems>> results =
      new LinkedHashMap<>(CACHE_SIZE, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(
            Map.Entry<PolicyText, CompletableFuture<ExampleProblems>> eldest) {
          return size() > CACHE_SIZE;
        }
      };

  /**
   * Returns the problems with a policy's examples, or empty if they are still running after the
   * timeout.
   *
   * @param own the examples embedded in the policy text
   */
  Optional<ExampleProblems> faults(
      Framework framework, ExampleSuite own, PolicyText policy, Duration timeout) {
    CompletableFuture<ExampleProblems> run;
    synchronized (results) {
      run =
          results.computeIfAbsent(
              policy,
              policyText ->
                  CompletableFuture.supplyAsync(
                      () -> ExampleProblems.of(framework, own, policyText), executor));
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
