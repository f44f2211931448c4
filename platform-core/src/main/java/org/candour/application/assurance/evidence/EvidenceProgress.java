package org.candour.application.assurance.evidence;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;

/**
 * Stores how far one request for evidence has got, at most twice a second, as a pack does. A user
 * has only one heavy request at a time on a node, so it is kept by person.
 */
final class EvidenceProgress implements AutoCloseable {
  /** Where each stage of a download ends, in per cent. The document takes the rest. */
  static final int CHECKED = 30;

  static final int FILES_WRITTEN = 80;

  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** A request that has been silent for longer has ended, perhaps with its node. */
  private static final Duration LONGEST_SILENCE = Duration.ofMinutes(3);

  private final QueryRunner queries;
  private final TenantUser user;
  private long due = System.nanoTime();
  private boolean saved;

  EvidenceProgress(QueryRunner queries, TenantUser user) {
    this.queries = queries;
    this.user = user;
  }

  /** Returns how far the caller's request has got; empty if they have none under way. */
  static Optional<Integer> of(QueryRunner queries, RequestContext request) {
    return request
        .repository(EvidenceProgressRepository.class)
        .find(request.partnership(), request.person(), queries.now().minus(LONGEST_SILENCE));
  }

  /** Reports progress through a stage, unless the last report was a moment ago. */
  void report(int start, int end, int done, int total) {
    if (System.nanoTime() - due >= 0) {
      save(start + (end - start) * done / total);
    }
  }

  void save(int percent) {
    due = System.nanoTime() + INTERVAL.toNanos();
    saved = true;
    write(rows -> rows.save(user.partnership(), user.person(), percent, queries.now()));
  }

  @Override
  public void close() {
    if (saved) {
      saved = false;
      write(rows -> rows.remove(user.partnership(), user.person()));
    }
  }

  private void write(Consumer<EvidenceProgressRepository> change) {
    queries.inTransactionWithRetry(
        tx -> {
          change.accept(tx.repository(EvidenceProgressRepository.class));
          return true;
        });
  }
}
