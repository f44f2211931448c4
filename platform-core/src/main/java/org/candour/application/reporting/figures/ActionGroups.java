package org.candour.application.reporting.figures;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** The actions that were overdue or in progress at the end of a period, or ended during it. */
public record ActionGroups(
    List<CountedRow> overdue,
    List<CountedRow> inProgress,
    List<CountedRow> dropped,
    List<CountedRow> completed) {

  public static final List<Measure> MEASURES =
      List.of(
          Measure.ACTIONS_OVERDUE,
          Measure.ACTIONS_OPEN,
          Measure.ACTIONS_NOT_COMPLETED,
          Measure.ACTIONS_COMPLETED);

  public static final List<String> LABELS = MEASURES.stream().map(Measure::label).toList();

  /** Groups the actions of reviews that are already taken back to {@code day}. */
  public static ActionGroups of(List<ReviewSummary> reviews, ReportPeriod period, LocalDate day) {
    return new ActionGroups(
        CountedRow.actions(reviews, action -> action.due().filter(due -> action.isOverdue(day))),
        CountedRow.actions(
            reviews,
            action ->
                Optional.of(action.due().orElse(action.agreed()))
                    .filter(due -> action.isOpen() && !action.isOverdue(day))),
        CountedRow.actions(reviews, action -> action.dropped().filter(period::contains)),
        CountedRow.actions(reviews, action -> completedOn(action).filter(period::contains)));
  }

  private static Optional<LocalDate> completedOn(ActionSummary action) {
    return action.isDone()
        ? action
            .done()
            .or(() -> action.earlier().flatMap(ActionGroups::completedOn))
            .or(() -> Optional.of(action.since()))
        : Optional.empty();
  }

  /** Returns the groups in the order of {@link #LABELS}. */
  public List<List<CountedRow>> groups() {
    return List.of(overdue, inProgress, dropped, completed);
  }

  public List<CountedRow> all() {
    return groups().stream().flatMap(List::stream).toList();
  }

  public ActionGroups filter(Predicate<CountedRow> wanted) {
    return new ActionGroups(
        CountedRow.matching(overdue, wanted),
        CountedRow.matching(inProgress, wanted),
        CountedRow.matching(dropped, wanted),
        CountedRow.matching(completed, wanted));
  }
}
