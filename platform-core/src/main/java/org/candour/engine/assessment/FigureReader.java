package org.candour.engine.assessment;

import java.util.Optional;
import org.candour.domain.criteria.RecordFigure;
import org.candour.domain.criteria.Value;
import org.candour.engine.commission.Commission;

/** Works out the figures of one review from its case's journal. */
record FigureReader(CaseJournalIndex index, String review) {
  /** Returns the figure in its own unit, or empty if it has no value yet. */
  Optional<Long> of(RecordFigure figure) {
    return switch (figure) {
      case BUDGET -> commission().costs().budget();
      case SPENT -> Optional.of(commission().costs().total());
      case CANDIDATES -> Optional.of((long) commission().candidates().size());
      case OPEN_DELAYS ->
          Optional.of(index.delays(review).all().stream().filter(Delay::isOpen).count());
      case OPEN_ACTIONS ->
          Optional.of(
              index.plan().actions().stream()
                  .filter(
                      action -> action.review().equals(review) && action.state().isOutstanding())
                  // A policy's steps do not wait for the sign-off of work that is done.
                  .filter(action -> action.state() != ActionStatus.State.DONE)
                  .count());
    };
  }

  /** Returns the figure as a condition reads it. */
  Value valueOf(RecordFigure figure) {
    return of(figure).<Value>map(Value.Whole::new).orElseGet(Value.Nil::new);
  }

  private Commission commission() {
    return Commission.of(index.all(), review);
  }
}
