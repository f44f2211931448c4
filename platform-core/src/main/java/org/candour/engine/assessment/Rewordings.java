package org.candour.engine.assessment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.engine.validation.KnownEntry;

/**
 * Follows a recommendation through its rewordings. Each wording has its own id, and whatever was
 * linked to an earlier one belongs to the latest.
 */
public final class Rewordings {
  private static final Rewordings NONE = new Rewordings(Map.of(), Set.of());

  private final Map<String, String> next;
  private final Set<String> notWithdrawn;

  private Rewordings(Map<String, String> next, Set<String> notWithdrawn) {
    this.next = next;
    this.notWithdrawn = notWithdrawn;
  }

  public static Rewordings in(List<KnownEntry> journal) {
    Map<String, String> next = new HashMap<>();
    for (KnownEntry known : journal) {
      if (known.event() instanceof RecommendationAnswered answered && known.isActive()) {
        answered.rewordedAs().ifPresent(id -> next.put(answered.recommendation(), id));
      }
    }
    return next.isEmpty()
        ? NONE
        : new Rewordings(
            next,
            journal.stream()
                .filter(known -> known.event() instanceof Recommended && known.isActive())
                .map(known -> ((Recommended) known.event()).recommendation())
                .collect(Collectors.toSet()));
  }

  /** Returns the id of the latest wording that stands. Any other id is returned as it is. */
  public String latest(String id) {
    String latest = id;
    for (String later = next.get(id); later != null; later = next.get(later)) {
      if (notWithdrawn.contains(later)) {
        latest = later;
      }
    }
    return latest;
  }

  /** Whether two ids are wordings of one recommendation. */
  public boolean areSame(String id, String other) {
    return latest(id).equals(latest(other));
  }
}
