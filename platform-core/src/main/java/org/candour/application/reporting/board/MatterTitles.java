package org.candour.application.reporting.board;

import java.util.Map;
import java.util.Optional;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.summary.ReviewSummary;

/**
 * Names a record by its reference and type or, for a matter that the caller can open, its title.
 *
 * @param circulated whether the name is for a paper, and so must pass the name check
 */
record MatterTitles(RequestContext request, ReviewSummaries summaries, boolean circulated) {

  String name(ReviewSummary review) {
    boolean titled = review.kind() == ReviewSummary.Kind.MATTER && summaries.canOpen(review);
    Optional<String> title =
        titled ? request.open(review.reference()).flatMap(this::title) : Optional.empty();
    return title.orElse(summaries.nameOf(review)) + " (" + review.reference() + ")";
  }

  private Optional<String> title(RequestContext.OpenedCase opened) {
    request.logAccess(ReadKind.ACTIONS, opened.row().id());
    return new MatterAnswers(
            AccessEngine.visibleTo(opened.caseFile(), opened.assessment(), request.person())
                .journal(),
            request.now())
        .title()
        .filter(title -> !circulated || isClear(title, opened.row()))
        .map(String::strip);
  }

  private boolean isClear(String title, CaseRow row) {
    SearchScope scope =
        SearchScope.of(
            Map.of(row, request.data().cases().identifiersOf(row)), SearchScope.Others.PEOPLE);
    return new DisclosureCheck(request).search(title, scope).shown().isEmpty();
  }
}
