package org.candour.application.common.store;

import java.util.Map;

/**
 * Counts of background work for the operator's monitoring, keyed by kind of work. They cover all
 * partnerships, so there is no tenant argument.
 */
public interface QueueTotalsRepository {
  /** Counts queued work. */
  Map<String, Long> waiting();

  /** Counts work that has failed permanently and needs attention. */
  Map<String, Long> failed();
}
