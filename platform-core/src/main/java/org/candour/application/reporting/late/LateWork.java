package org.candour.application.reporting.late;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** Work that is behind. Finding it reads no text, so the same work is counted and listed. */
interface LateWork {
  LateItem.Kind kind();

  LateItem.Standing standing();

  String id();

  /** Returns a reference that any reader may see. */
  String reference();

  Optional<DueDates> dates();

  /** Returns the review whose record its wording needs, if any. */
  default Optional<ReviewSummary> quotedFrom() {
    return Optional.empty();
  }

  Set<String> groups(AnsweringGroups groups, LateSources sources);

  /** Empty if the reader may know only its reference, date and status. */
  Optional<Wording> wording(AnsweringGroups groups, LateSources sources);

  /** Returns its status, with any new date but without a cause. */
  default String status() {
    Optional<String> moved =
        dates()
            .filter(DueDates::isPostponed)
            .map(
                dates ->
                    (kind() == LateItem.Kind.ACTION ? "postponed to " : "extended to ")
                        + Sentence.day(dates.current()));
    String suffix = moved.map(", "::concat).orElse("");
    return switch (standing()) {
      case OVERDUE -> "Overdue" + suffix;
      case DELAYED -> "Delayed";
      case PAST_TARGET -> "Past its target date" + suffix;
      case POSTPONED -> Sentence.capitalise(moved.orElseThrow());
      case DROPPED -> ActionSummary.Status.CLOSED.label();
    };
  }

  /**
   * What the list says of it, before the name check.
   *
   * @param note a sentence that follows the reason; may be empty
   */
  record Wording(
      Quote title,
      Quote source,
      String owner,
      String status,
      Quote reason,
      String note,
      String path) {
    Stream<Quote> quotes() {
      return Stream.of(title, source, reason);
    }
  }
}
