package org.candour.application.reporting.board;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.summary.ReviewSummaryQuery;

/**
 * The list of late work, with what the board paper says holds each review up, such as a pause or a
 * report that must be resubmitted.
 *
 * @param notes what is said of a review beside all its late tasks, if anything is
 * @param tables the list as a page shows it
 */
public record ExplainedLateList(LateList list, Map<LateItem, String> notes, PaperLayout tables) {

  static ExplainedLateList of(RequestContext request, LateList late) {
    LateProgress progress =
        LateProgress.read(request, new ReviewSummaryQuery(request).readActive(), late);
    Map<LateItem, ReviewProgressWords> words = new HashMap<>();
    late.items().forEach(item -> progress.of(item).ifPresent(found -> words.put(item, found)));
    BiFunction<LateItem, List<LateItem.Line>, String> mainPoint =
        (item, rows) ->
            Optional.ofNullable(words.get(item))
                .map(found -> found.mainPoint(item, rows))
                .orElse("");
    Map<LateItem, String> notes = new HashMap<>();
    words.keySet().forEach(item -> notes.put(item, mainPoint.apply(item, item.tasks())));
    notes.values().removeIf(String::isEmpty);
    return new ExplainedLateList(
        late,
        Map.copyOf(notes),
        new PaperLayout(new LateBlocks(late, item -> List.of(), mainPoint).all()));
  }
}
