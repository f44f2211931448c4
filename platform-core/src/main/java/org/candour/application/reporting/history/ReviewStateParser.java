package org.candour.application.reporting.history;

import static org.candour.application.reporting.history.HistoryColumns.DECIDED;
import static org.candour.application.reporting.history.HistoryColumns.ENDED;
import static org.candour.application.reporting.history.HistoryColumns.NOTES;
import static org.candour.application.reporting.history.HistoryColumns.PUBLISHED;
import static org.candour.application.reporting.history.HistoryColumns.SIGNED_OFF;
import static org.candour.application.reporting.history.HistoryColumns.STATUS;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.history.PastReview.State;
import org.candour.domain.pathway.DecisionOption;

/** Works out whether a row's review has finished. Its words come before its dates. */
record ReviewStateParser(HistoryCells cells, LocalDate today) {
  /** After this long, a review in a tracker without closing dates is taken to be over. */
  private static final int DORMANT_YEARS = 2;

  /** Returns what the row says, as its status or in place of a closing date. */
  Optional<State> stated() {
    ImportRow row = cells.row();
    String suggestion =
        ofWords(row.line(STATUS)).map(HistoryColumns::code).orElse(cells.none(STATUS));
    return cells
        .choice(STATUS, suggestion)
        .flatMap(ReviewStateParser::ofCode)
        .or(() -> ofWords(row.line(ENDED)))
        .or(() -> StatusWords.openIn(row, ENDED).map(words -> State.UNFINISHED))
        .or(() -> Optional.of(State.UNFINISHED).filter(state -> cells.isFuture(ENDED)));
  }

  /**
   * Returns the state of a review whose row does not give it.
   *
   * @param before its state in an earlier import, which stands until a row shows otherwise
   */
  State inferred(PastReview.Dates dates, Optional<DecisionOption> outcome, Optional<State> before) {
    ImportRow row = cells.row();
    if (dates.ended().isPresent() || dates.published().isPresent()) {
      return State.FINISHED;
    }
    if (StatusWords.openIn(row, DECIDED, SIGNED_OFF, PUBLISHED, NOTES).isPresent()) {
      return State.UNFINISHED;
    }
    if (outcome.filter(ReviewStateParser::endsReview).isPresent()
        || (dates.signedOff().isPresent() && !row.has(ENDED))) {
      return State.FINISHED;
    }
    boolean dormant = !row.has(ENDED) && dates.end().plusYears(DORMANT_YEARS).isBefore(today);
    return cells
        .choiceForBlank(STATUS)
        .flatMap(ReviewStateParser::ofCode)
        .or(() -> before)
        .orElse(dormant ? State.FINISHED : State.UNFINISHED);
  }

  private static boolean endsReview(DecisionOption option) {
    return option.effect().closes() || option.concepts().contains("no-further-action");
  }

  private static Optional<State> ofWords(String text) {
    return Set.of("closed", "ended", "published").contains(ImportColumn.normaliseValue(text))
        ? Optional.of(State.FINISHED)
        : StatusWords.of(text).map(status -> status.isOpen() ? State.UNFINISHED : State.FINISHED);
  }

  private static Optional<State> ofCode(String code) {
    return Stream.of(State.FINISHED, State.UNFINISHED)
        .filter(state -> HistoryColumns.code(state).equals(code))
        .findFirst();
  }
}
