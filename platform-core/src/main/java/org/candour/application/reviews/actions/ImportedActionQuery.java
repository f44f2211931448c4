package org.candour.application.reviews.actions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.VisibleHistory;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;

/** Reads imported actions for those who may read imported history. */
record ImportedActionQuery(RequestContext request) {
  /** Returns the actions that meet every criterion but the text. They have no text yet. */
  List<ImportedAction> matching(ActionSearchCriteria criteria) {
    if (!request.caller().canReadHistory()) {
      return List.of();
    }
    VisibleHistory history = new VisibleHistory(request);
    List<PastReview> reviews =
        switch (criteria.which()) {
          case OPEN, OVERDUE -> history.withOpenActions();
          case WAITING -> List.of();
          case CLOSED, ALL -> history.withoutText();
        };
    return actionsOf(reviews).filter(action -> criteria.matches(action, request.today())).toList();
  }

  /** Reads the text of actions, and returns them by id. */
  Map<String, ImportedAction> read(List<ImportedAction> actions) {
    List<String> ids = actions.stream().map(action -> action.review().id()).distinct().toList();
    return actionsOf(repository().byIds(request.partnership(), ids))
        .collect(Collectors.toMap(action -> action.item().id(), action -> action));
  }

  Optional<PastReview> planOf(CaseRow row) {
    Optional<PastReview> plan =
        request.caller().canReadHistory()
            ? new VisibleHistory(request)
                    .among(repository().ofCase(request.partnership(), row.id()).stream().toList())
                    .stream()
                    .findFirst()
            : Optional.empty();
    plan.ifPresent(shown -> logAccess());
    return plan;
  }

  void logAccess() {
    request.logPaper("Imported history", Ids.ofPartnership(request.partnership()));
  }

  private Stream<ImportedAction> actionsOf(List<PastReview> reviews) {
    return reviews.stream()
        .flatMap(
            review ->
                review.items(PastItem.Kind.ACTION).stream()
                    .filter(item -> item.tracked().isEmpty())
                    .map(item -> new ImportedAction(request.caller(), review, item)));
  }

  private HistoryRepository repository() {
    return request.repository(HistoryRepository.class);
  }
}
