package org.candour.application.reporting.board;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.Engine;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.summary.ReviewSummary;

/** Reads the titles of matters, as far as the caller may, and logs the access. */
final class Quotations {

  private static final String PERSONAL = "Not quoted, because it may identify a person";

  private final RequestContext request;
  private final ReviewSummaries summaries;
  private final Optional<DisclosureCheck> check;
  private final Set<String> logged = new HashSet<>();

  private Quotations(
      RequestContext request, ReviewSummaries summaries, Optional<DisclosureCheck> check) {
    this.request = request;
    this.summaries = summaries;
    this.check = check;
  }

  static Quotations forReader(RequestContext request, ReviewSummaries summaries) {
    return new Quotations(request, summaries, Optional.empty());
  }

  /**
   * A paper goes to people who cannot open the cases, so its text is searched for identifying
   * details.
   */
  static Quotations forPaper(RequestContext request, ReviewSummaries summaries) {
    return new Quotations(request, summaries, Optional.of(new DisclosureCheck(request)));
  }

  /** Returns the title of a matter; empty for a case. */
  Optional<String> title(ReviewSummary matter) {
    if (matter.kind() != ReviewSummary.Kind.MATTER) {
      return Optional.empty();
    }
    return request
        .open(matter.reference())
        .flatMap(
            opened ->
                new MatterAnswers(
                        Engine.visibleTo(opened.caseFile(), opened.assessment(), request.person())
                            .journal(),
                        request.now())
                    .title()
                    .map(title -> quote(opened.row(), title)));
  }

  private String quote(CaseRow row, String text) {
    if (logged.add(row.id())) {
      request.accessLog().logAccess(request.caller(), ReadKind.ACTIONS, row.id());
    }
    if (check.isEmpty()) {
      return text;
    }
    List<JournalEntry> journal =
        request.data().cases().load(row, request.now()).journal().entries();
    return checked(text, Map.of(row, request.data().cases().identifiersIn(row, journal)));
  }

  /**
   * An action's owner may not be shown the matches in its case, but they still keep it out of a
   * paper.
   */
  private String checked(String text, Map<CaseRow, CaseIdentifiers> own) {
    SearchScope scope = SearchScope.of(own, SearchScope.Others.PEOPLE);
    boolean readsCase =
        own.keySet().stream()
            .allMatch(
                row ->
                    summaries.includingConflicts().stream()
                        .filter(review -> review.subject().equals(row.id()))
                        .allMatch(summaries::canOpen));
    return check
            .map(search -> search.search(text, scope))
            .filter(matches -> !(readsCase ? matches.shown().isEmpty() : matches.isEmpty()))
            .isPresent()
        ? PERSONAL
        : text.strip();
  }
}
