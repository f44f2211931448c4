package org.candour.domain.journal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event in a partnership's journal about imported history. It holds none of its text. */
public sealed interface HistoryEvent extends JournalEvent {
  /**
   * Rows of a file were imported.
   *
   * @param reviews the ids of the past reviews that were added or changed
   * @param rows 0 if no file was read, and earlier rows were continued as a case or as actions
   */
  @Stored("history-imported")
  record HistoryImported(List<String> reviews, int rows) implements HistoryEvent {
    public HistoryImported {
      reviews = List.copyOf(reviews);
    }
  }

  /**
   * Past reviews were deleted, or one item of a past review.
   *
   * @param item the id of the finding, recommendation or action; empty if whole reviews were
   *     deleted
   */
  @Stored("history-removed")
  record HistoryRemoved(List<String> reviews, Optional<String> item, Map<String, Value> answers)
      implements HistoryEvent {
    /** The answer key for the reason. */
    public static final String REASON = "reason";

    /** The answer key that says that the review was disposed of, and is still counted. */
    public static final String FIGURES_KEPT = "history-figures-kept";

    public HistoryRemoved {
      reviews = List.copyOf(reviews);
      answers = Map.copyOf(answers);
    }
  }
}
