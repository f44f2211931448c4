package org.candour.application.common.request;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.domain.pathway.ReviewType;

/** Finds the cases in a list whose reviews cannot be named from their types alone. */
public record ReviewNames(RequestContext request) {
  /**
   * Returns the ids of those cases in which a review may go by another name. Does not check access,
   * so a caller must take the name itself from the reader's view of the case.
   */
  public Set<String> renamedAmong(Collection<String> caseIds) {
    AccessScope all = new AccessScope(request.person(), true, Set.of(), request.today());
    return request
        .repository(ProgressRepository.class)
        .ofCases(request.partnership(), all, List.copyOf(caseIds))
        .stream()
        .filter(item -> !item.current() || isRenamed(item))
        .map(item -> item.inCase().id())
        .collect(Collectors.toSet());
  }

  private boolean isRenamed(ReviewItem item) {
    return request
        .framework()
        .pathway(item.row().type())
        .map(ReviewType::name)
        .filter(item.row().name()::equals)
        .isEmpty();
  }
}
