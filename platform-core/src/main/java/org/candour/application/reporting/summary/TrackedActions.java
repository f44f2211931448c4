package org.candour.application.reporting.summary;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/**
 * Counts once each imported action that has become an ordinary one. It counts under its past
 * review, with its present progress. Without one, it counts where it now is. Either way, earlier
 * periods keep it.
 */
final class TrackedActions {
  private record Key(String subject, String action) {}

  private final Map<Key, ActionSummary> live = new HashMap<>();
  private final Set<Key> moved = new HashSet<>();

  TrackedActions(List<ReviewSummary> liveRows) {
    liveRows.forEach(
        row ->
            row.actions().forEach(action -> live.put(new Key(row.subject(), action.id()), action)));
  }

  /** Brings the summary of a past review up to date. */
  ReviewSummary update(PastReview review, ReviewSummary summary) {
    List<ActionSummary> actions = new ArrayList<>();
    for (ActionSummary past : summary.actions()) {
      Optional<Key> key =
          review
              .item(past.id())
              .flatMap(PastItem::tracked)
              .map(tracked -> new Key(tracked.in().id(), tracked.action()));
      if (key.isEmpty()) {
        actions.add(past);
      } else if (review.countsAsReview()) {
        moved.add(key.get());
        key.map(live::get).ifPresent(now -> actions.add(now.continuing(past)));
      } else {
        live.computeIfPresent(key.get(), (same, now) -> now.precededBy(past));
      }
    }
    return summary.withActions(actions);
  }

  /** Returns a live row without the actions that {@link #update} has counted. */
  ReviewSummary remainder(ReviewSummary row) {
    return row.withActions(
        row.actions().stream()
            .filter(action -> !moved.contains(new Key(row.subject(), action.id())))
            .map(action -> live.getOrDefault(new Key(row.subject(), action.id()), action))
            .toList());
  }
}
