package org.candour.deploy.crawl;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What each role has tried in earlier scenarios, so that a later one need not try it again. */
final class EarlierReads {
  record Read(Role role, String route) {}

  /** The canaries that were to be hidden from a role while a route answered it. */
  private final Map<Read, Set<Canary>> answered = new HashMap<>();

  /** Only refusals of what another role could read. Any other may just mean that it is absent. */
  private final Set<Read> refused = new HashSet<>();

  /**
   * Whether a route has had the chance to show a role each of these canaries, or has always refused
   * that role.
   */
  boolean covers(Read read, Set<Canary> hidden) {
    Set<Canary> tried = answered.get(read);
    return tried == null ? refused.contains(read) : tried.containsAll(hidden);
  }

  /**
   * Adds the reads of one scenario.
   *
   * @param outcomes whether each route answered each role that requested it
   */
  void add(Map<Read, Boolean> outcomes, Disclosures words) {
    Set<String> present = new HashSet<>();
    outcomes.forEach(
        (read, wasAnswered) -> {
          if (wasAnswered) {
            present.add(read.route());
            answered
                .computeIfAbsent(read, any -> new HashSet<>())
                .addAll(words.hiddenFrom(read.role()));
          }
        });
    outcomes.keySet().stream().filter(read -> present.contains(read.route())).forEach(refused::add);
  }
}
