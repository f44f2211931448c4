package org.candour.deploy.crawl;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What each role has read in earlier scenarios, so that a later one need not read it again. A
 * refusal proves nothing of the next scenario, whose policy may differ, so it is always retried.
 */
final class EarlierReads {
  record Read(Role role, String route) {}

  /** The canaries that were to be hidden from a role while a route answered it. */
  private final Map<Read, Set<Canary>> hidden = new HashMap<>();

  /** Whether a route has had the chance to show a role each of these canaries. */
  boolean covers(Read read, Set<Canary> canaries) {
    return hidden.containsKey(read) && hidden.get(read).containsAll(canaries);
  }

  /** Adds the reads that were answered in one scenario. */
  void add(Set<Read> answered, Disclosures words) {
    for (Read read : answered) {
      hidden.computeIfAbsent(read, any -> new HashSet<>()).addAll(words.hiddenFrom(read.role()));
    }
  }
}
