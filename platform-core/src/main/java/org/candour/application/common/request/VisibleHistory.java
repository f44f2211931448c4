package org.candour.application.common.request;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.common.store.history.PastReview;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProposalEvent;
import org.candour.engine.assessment.PlanProposals;

/**
 * Imported history, without what belongs to a case in which the caller has a conflict of interest.
 * It does not check that they may read history.
 */
public record VisibleHistory(RequestContext request) {
  public List<PastReview> all() {
    return among(repository().all(request.partnership())).stream().map(this::worded).toList();
  }

  public List<PastReview> withoutText() {
    return among(repository().withoutText(request.partnership()));
  }

  /** Returns the reviews that have an open action, without text and with only those actions. */
  public List<PastReview> withOpenActions() {
    return among(repository().withOpenActions(request.partnership(), Optional.empty()));
  }

  public Optional<PastReview> find(String id) {
    return among(repository().find(request.partnership(), id).stream().toList()).stream()
        .findFirst()
        .map(this::worded);
  }

  /** Fills in the items that went straight into a case, with the words that they had then. */
  public PastReview worded(PastReview review) {
    if (review.items().stream().noneMatch(review::isWordedInCase)) {
      return review;
    }
    String caseId = review.continuedIn().orElseThrow().id();
    Map<String, Value> texts = new HashMap<>();
    for (JournalEntry entry :
        request.data().journal(JournalSubject.ofCase(caseId), caseId).entries()) {
      if (entry.event() instanceof ActionAgreed agreed) {
        texts.put(
            agreed.action(),
            agreed.answers().getOrDefault(ActionAgreed.TEXT, new Value.NotKnown()));
      } else if (entry.event() instanceof ProposalEvent.ActionProposed proposed) {
        texts.putIfAbsent(proposed.proposal(), PlanProposals.textOf(proposed));
      } else if (entry.event() instanceof Recommended made) {
        texts.put(
            made.recommendation(),
            made.answers().getOrDefault(Recommended.TEXT, new Value.NotKnown()));
      }
    }
    return review.withItems(
        review.items().stream()
            .map(
                item ->
                    item.tracked()
                        .map(tracked -> texts.get(tracked.action()))
                        .map(text -> item.withText(text.displayText()))
                        .orElse(item))
            .toList());
  }

  public List<PastReview> among(List<PastReview> reviews) {
    if (reviews.stream().allMatch(review -> review.continuedIn().isEmpty())) {
      return reviews;
    }
    Set<String> conflicts = Set.copyOf(request.closedCases());
    return reviews.stream()
        .filter(
            review -> review.continuedIn().map(LiveCase::id).filter(conflicts::contains).isEmpty())
        .toList();
  }

  private HistoryRepository repository() {
    return request.repository(HistoryRepository.class);
  }
}
