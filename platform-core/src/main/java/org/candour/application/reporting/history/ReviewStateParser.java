package org.candour.application.reporting.history;

import static org.candour.application.reporting.history.HistoryColumns.DECIDED;
import static org.candour.application.reporting.history.HistoryColumns.ENDED;
import static org.candour.application.reporting.history.HistoryColumns.PUBLISHED;
import static org.candour.application.reporting.history.HistoryColumns.SIGNED_OFF;
import static org.candour.application.reporting.history.HistoryColumns.STATUS;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
    return cells
        .choice(STATUS, "")
        .flatMap(ReviewStateParser::ofCode)
        .or(() -> inPlaceOfDate(ENDED, ""))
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

    for (String column : List.of(DECIDED, SIGNED_OFF, PUBLISHED)) {
      Optional<State> matched = inPlaceOfDate(column, cells.none(STATUS));
      if (matched.isPresent()) {
        return matched.get();
      }
    }
    if (outcome.filter(ReviewStateParser::endsReview).isPresent()
        || (dates.signedOff().isPresent() && !row.has(ENDED))) {
      return State.FINISHED;
    }
    boolean dormant = !row.has(ENDED) && dates.end().plusYears(DORMANT_YEARS).isBefore(today);
    return Optional.of(STATUS)
        .filter(column -> row.line(column).isEmpty())
        .flatMap(cells::choiceForBlank)
        .flatMap(ReviewStateParser::ofCode)
        .or(() -> before)
        .orElse(dormant ? State.FINISHED : State.UNFINISHED);
  }

  private static boolean endsReview(DecisionOption option) {
    return option.effect().closes() || option.concepts().contains("no-further-action");
  }

  private Optional<State> inPlaceOfDate(String column, String suggestion) {
    return cells
        .wordsForDate(column)
        .flatMap(words -> cells.row().meaning(STATUS, words, suggestion))
        .flatMap(ReviewStateParser::ofCode);
  }

  private static Optional<State> ofCode(String code) {
    return Stream.of(State.FINISHED, State.UNFINISHED)
        .filter(state -> HistoryColumns.code(state).equals(code))
        .findFirst();
  }
}
