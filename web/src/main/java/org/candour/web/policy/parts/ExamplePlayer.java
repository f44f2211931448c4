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
import org.candour.casework.store.policy.PolicyText;
import org.candour.config.example.Examples;
import org.candour.config.mending.ExampleFaults;
import org.candour.framework.Framework;

/**
 * Runs the examples of drafts on one background thread. Hundreds of examples take seconds, so pages
 * wait only briefly. Recent results are cached by text.
 */
@ApplicationScoped
public class ExamplePlayer {
  private static final int KEPT = 16;

  /** How long a page waits for the results. A fix, which needs them, waits longer. */
  static final Duration PAGE = Duration.ofMillis(1500);

  static final Duration ANSWER = Duration.ofSeconds(45);

  private final ExecutorService player =
      Executors.newSingleThreadExecutor(
          task -> {
            Thread thread = new Thread(task, "examples of drafts");
            thread.setDaemon(true);
            return thread;
          });

  private final Map<PolicyText, CompletableFuture<ExampleFaults>> played =
      new LinkedHashMap<>(KEPT, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(
            Map.Entry<PolicyText, CompletableFuture<ExampleFaults>> eldest) {
          return size() > KEPT;
        }
      };

  /**
   * Returns the problems with a policy's examples, or empty if they are still running after the
   * timeout.
   *
   * @param own the examples embedded in the policy text
   */
  Optional<ExampleFaults> faults(
      Framework framework, Examples own, PolicyText policy, Duration patience) {
    CompletableFuture<ExampleFaults> run;
    synchronized (played) {
      run =
          played.computeIfAbsent(
              policy,
              its ->
                  CompletableFuture.supplyAsync(
                      () -> ExampleFaults.of(framework, own, its), player));
    }
    return run.thenApply(Optional::of)
        .completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  @PreDestroy
  void stop() {
    player.shutdownNow();
  }
}
