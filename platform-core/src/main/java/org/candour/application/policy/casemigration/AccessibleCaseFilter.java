package org.candour.application.policy.casemigration;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.matters.MatterRepository;

/** Builds a filter for the cases that the caller can access. */
final class AccessibleCaseFilter {
  private AccessibleCaseFilter() {}

  /** Returns a predicate on case ids. */
  static Predicate<String> of(RequestContext request) {
    AccessScope scope = AccessScope.of(request.accessProfile());
    if (scope.everyCase()) {
      Set<String> closed = Set.copyOf(request.closedCases());
      return id -> !closed.contains(id);
    }
    Set<String> open = new HashSet<>();
    PageOfCases page;
    int number = 1;
    do {
      page = request.tx().cases().list(request.partnership(), scope, CaseFilter.all(), number++);
      page.rows().stream().map(CaseRow::id).forEach(open::add);
    } while (!page.rows().isEmpty());
    request
        .repository(MatterRepository.class)
        .accessibleTo(request.partnership(), scope)
        .forEach(row -> open.add(row.id()));
    return open::contains;
  }
}
