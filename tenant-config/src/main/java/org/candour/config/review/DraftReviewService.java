package org.candour.config.review;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.casemigration.DryRunService;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.proof.ByteString;

/**
 * Reviews a draft for the pages and the API: what it changes, its effect on live cases, and the
 * questions for its author.
 *
 * <p>Running hundreds of examples takes seconds, so a caller that cannot wait has them run on one
 * background thread, whose recent results are cached by text.
 */
@ApplicationScoped
public class DraftReviewService {
  private static final int CACHE_SIZE = 8;

  @Inject VersionService versionService;
  @Inject DryRunService dryRunService;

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
   * Compares a proposed version with the one that it amends; empty unless both have a valid text.
   */
  public Optional<DraftComparison> compare(TenantUser user, VersionView version) {
    return version.policy().flatMap(policy -> compare(user, version.basedOn(), policy));
  }

  private Optional<DraftComparison> compare(TenantUser user, int baseVersion, PolicyText policy) {
    return versionService
        .find(user, baseVersion)
        .flatMap(VersionView::policy)
        .flatMap(base -> DraftComparison.of(base.text(), policy.text()));
  }

  /** Reviews a text against the version that it amends; empty while it has errors. */
  public Optional<DraftReview> review(TenantUser user, int baseVersion, PolicyText policy) {
    return compare(user, baseVersion, policy)
        .map(
            comparison ->
                DraftReview.of(
                    comparison, policy.examples(), versionService.firstEffectiveDate(user)));
  }

  /**
   * Reviews a compared text in the background; empty if its examples are still running after the
   * timeout.
   */
  public Optional<DraftReview> reviewWithin(
      Duration timeout, TenantUser user, DraftComparison comparison, PolicyText policy) {
    LocalDate since = versionService.firstEffectiveDate(user);
    Supplier<DraftReview> review = () -> DraftReview.of(comparison, policy.examples(), since);
    Run run = new Run(comparison.base().text().orElseThrow().yaml(), policy);
    CompletableFuture<DraftReview> result;
    synchronized (results) {
      result = results.computeIfAbsent(run, key -> CompletableFuture.supplyAsync(review, executor));
      if (result.isDone() && result.join().repair().problems().notRun() > 0) {
        results.remove(run); // the next request tries again
      }
    }
    return result
        .thenApply(Optional::of)
        .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /** Returns the effect of the newest revision on live cases. */
  public Optional<LiveCaseEffects> effects(TenantUser user, DraftView draft) {
    return dryRunService.preview(
        user, DryRunService.draft(draft.draft().id()), ByteString.utf8(draft.policy().text()));
  }

  @PreDestroy
  void stop() {
    executor.shutdownNow();
  }
}
