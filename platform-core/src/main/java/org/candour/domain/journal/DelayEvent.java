package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event that starts, reviews or ends the delay of a review. */
public sealed interface DelayEvent extends JournalEvent {
  /** The answer key for the reason. */
  String REASON = "reason";

  String review();

  /** An event that gives every detail of a delay. */
  sealed interface Details extends DelayEvent permits DelayStarted, DelayReviewed {
    DelayKind cause();

    LocalDate since();

    LocalDate reviewBy();
  }

  /** A review is being held up. */
  @Stored("delay-started")
  record DelayStarted(
      String review,
      DelayKind cause,
      LocalDate since,
      LocalDate reviewBy,
      Map<String, Value> answers)
      implements Details {
    public DelayStarted {
      answers = Map.copyOf(answers);
    }
  }

  /** The open delay continues, with these details. */
  @Stored("delay-reviewed")
  record DelayReviewed(
      String review,
      DelayKind cause,
      LocalDate since,
      LocalDate reviewBy,
      Map<String, Value> answers)
      implements Details {
    public DelayReviewed {
      answers = Map.copyOf(answers);
    }
  }

  /** The open delay ended. */
  @Stored("delay-ended")
  record DelayEnded(String review, LocalDate ended) implements DelayEvent {}
}
