package org.candour.application.reviews.documents;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.assessment.ReviewAgencies;
import org.candour.engine.documents.FactCheckSummary;
import org.candour.engine.documents.FactChecks;
import org.candour.engine.validation.Authority;

/**
 * Builds a {@link FactCheckView}.
 *
 * @param whole the checks in the whole journal, which give their states
 * @param seen those that the user may read, which give their content
 */
record FactCheckViewBuilder(
    RequestContext request, RequestContext.OpenedCase opened, FactChecks whole, FactChecks seen) {
  FactCheckView build(ReviewDocument document, boolean manages) {
    return new FactCheckView(
        manages ? agencies(document) : List.of(),
        request.caller().inBusinessUnit(),
        seen.proposed().filter(proposed -> manages && whole.proposed().isPresent()),
        seen.declined()
            .filter(entry -> manages)
            .map(entry -> entry.event().displayTextOf(CommentEvent.FactCheckDeclined.REASON)),
        seen.all().stream().map(this::check).toList());
  }

  private List<String> agencies(ReviewDocument document) {
    boolean canSend =
        document.rules().checkedByAgencies()
            && whole
                .documents()
                .latest(document.id(), Optional.empty())
                .filter(latest -> whole.whyClosed(latest.number()).isEmpty())
                .isPresent();
    return canSend
        ? List.copyOf(
            new ReviewAgencies(
                    opened.caseFile(), opened.assessment().knownAt(), whole.documents().review())
                .involved())
        : List.of();
  }

  private FactCheckView.AgencyCheck check(FactChecks.Check check) {
    int version = check.event().version();
    Optional<String> closed = whole.whyClosed(version);
    Authority authority = opened.caseFile().authorityAt(opened.assessment().about());
    return new FactCheckView.AgencyCheck(
        check,
        FactCheckSummary.stateOf(
            whole.find(check.agency(), version).orElse(check), closed.isEmpty(), authority.day()),
        closed,
        !request.caller().inBusinessUnit()
            && authority.represents(request.person(), check.agency()));
  }
}
