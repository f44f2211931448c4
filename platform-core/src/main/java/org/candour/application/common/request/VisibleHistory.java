package org.candour.application.common.request;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.common.store.history.PastReview;

/**
 * Imported history, without what belongs to a case in which the caller has a conflict of interest.
 * It does not check that they may read history.
 */
public record VisibleHistory(RequestContext request) {
  public List<PastReview> all() {
    return among(repository().all(request.partnership()));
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
        .findFirst();
  }

  public List<PastReview> among(List<PastReview> reviews) {
    if (reviews.stream().allMatch(review -> review.continuedIn().isEmpty())) {
      return reviews;
    }
    Set<String> conflicts =
        Set.copyOf(request.tx().parties().casesExcluding(request.partnership(), request.person()));
    return reviews.stream()
        .filter(
            review -> review.continuedIn().map(LiveCase::id).filter(conflicts::contains).isEmpty())
        .toList();
  }

  private HistoryRepository repository() {
    return request.tx().repository(HistoryRepository.class);
  }
}
