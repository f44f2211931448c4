package org.candour.application.assurance.evidence;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.domain.learning.Themes;
import org.candour.domain.rule.Reason;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/**
 * What an inspector has asked for.
 *
 * @param about empty for both children and adults
 * @param theme the id of a theme; empty for all
 */
public record EvidenceSelection(
    LocalDate from, LocalDate to, Optional<AgeGroup> about, Optional<String> theme) {
  /** Selects everything in the twelve months to a day. */
  public static EvidenceSelection yearTo(LocalDate day) {
    return new EvidenceSelection(
        InclusiveDateRange.yearTo(day).from(), day, Optional.empty(), Optional.empty());
  }

  List<Reason> validate(Themes themes) {
    List<Reason> reasons = new ArrayList<>();
    if (to.isBefore(from)) {
      reasons.add(Reason.input("to", "The end date must be the same as or after the start date."));
    }
    if (theme.filter(id -> themes.find(id).isEmpty()).isPresent()) {
      reasons.add(Reason.input("theme", "Select one of the partnership’s themes."));
    }
    return reasons;
  }

  /**
   * Whether a review was open on any day of the period, or had the impact of an action checked in
   * it. A review is open while any of its actions is.
   */
  boolean covers(ReviewSummary review) {
    return !review.referred().isAfter(to)
        && (review.ended().filter(day -> day.isBefore(from)).isEmpty()
            || review.actions().stream()
                .anyMatch(action -> wasStillOpen(action) || wasChecked(action)));
  }

  private boolean wasStillOpen(ActionSummary action) {
    return action.isOpen()
        || action.done().or(action::dropped).filter(day -> !day.isBefore(from)).isPresent();
  }

  /** A check in the period counts, even if a later one has replaced its result. */
  private boolean wasChecked(ActionSummary action) {
    return action
            .effect()
            .map(ActionSummary.Effect::checked)
            .filter(day -> !day.isBefore(from) && !day.isAfter(to))
            .isPresent()
        || action.earlier().filter(this::wasChecked).isPresent();
  }

  /** A review that could be about either group is kept, so that none goes missing from both. */
  boolean covers(Set<AgeGroup> groups) {
    return groups.isEmpty() || about.map(groups::contains).orElse(true);
  }
}
