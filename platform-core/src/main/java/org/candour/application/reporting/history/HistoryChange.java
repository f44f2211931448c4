package org.candour.application.reporting.history;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.history.PastReview;

/**
 * What one row of a file changes.
 *
 * @param after its review with this row and all earlier ones applied
 * @param cells what the preview shows
 * @param toTrack the ids of the actions that become ordinary actions
 */
record HistoryChange(PastReview after, List<String> cells, List<String> toTrack) {
  static final String NEW = "New";
  static final String CORRECTED = "Correction";
  static final String UNCHANGED = "Already imported.";
  static final String TRACKED = "Task for an earlier import";

  HistoryChange(PastReview after, List<String> cells) {
    this(after, cells, List.of());
  }

  /** Returns the final state of each review that the rows change. */
  static List<PastReview> reviews(List<HistoryChange> changes) {
    Map<String, PastReview> reviews = new LinkedHashMap<>();
    changes.forEach(change -> reviews.put(change.after().id(), change.after()));
    return List.copyOf(reviews.values());
  }
}
