package org.candour.application.reporting.board;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.rule.Sentence;
import org.candour.engine.summary.ActionSummary;

/** A request to close a late action, which the board decides. */
record ClosureDecision(LateItem action) {
  static final String TITLE = "Agree or refuse to close an action";

  static Stream<ClosureDecision> in(LateList late, ReviewSummaries summaries) {
    Set<List<String>> requested =
        CountedRow.actions(
                summaries.includingConflicts(),
                each ->
                    Optional.of(each.since())
                        .filter(day -> each.status() == ActionSummary.Status.CLOSURE_REQUESTED))
            .stream()
            .map(row -> List.of(row.review().reference(), row.action().orElseThrow().id()))
            .collect(Collectors.toSet());
    return late.ofKind(LateItem.Kind.ACTION).stream()
        .filter(item -> requested.contains(List.of(item.reference(), item.id())))
        .map(ClosureDecision::new);
  }

  String subject() {
    return action.title().isEmpty() ? "An action from " + action.lead().name() : action.title();
  }

  String detail() {
    return action.lead().owner() + " says that it cannot be completed.";
  }

  BoardOverview.Item item() {
    return new BoardOverview.Item(
        "To decide", TITLE, Sentence.withFullStop(subject()) + " " + detail());
  }
}
