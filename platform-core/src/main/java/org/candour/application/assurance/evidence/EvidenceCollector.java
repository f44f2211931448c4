package org.candour.application.assurance.evidence;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.FileTexts;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.VisibleHistory;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.learning.Themes;
import org.candour.domain.rule.Reason;
import org.candour.engine.summary.ReviewSummary;

/**
 * Collects the evidence for one selection, and logs the access to each case that it shows. Each
 * review has a transaction of its own, so that only one case is in memory at a time.
 */
final class EvidenceCollector {
  private final QueryRunner queries;
  private final FileTexts fileTexts;
  private final TenantUser user;
  private final EvidenceSelection selection;
  private final DisclosureCheck.Prepared others = new DisclosureCheck.Prepared();

  /** What the summaries say, before any case is opened. */
  private record Outline(
      Caller caller,
      LocalDate today,
      Themes themes,
      List<ReviewSummary> reviews,
      boolean someClosed) {}

  /**
   * What one review adds.
   *
   * @param selected whether it matches the theme, if there is one
   */
  private record Part(EvidenceCheck.Result checked, boolean selected, boolean lacksFindings) {}

  EvidenceCollector(
      QueryRunner queries, FileTexts fileTexts, TenantUser user, EvidenceSelection selection) {
    this.queries = queries;
    this.fileTexts = fileTexts;
    this.user = user;
    this.selection = selection;
  }

  /** Collects it, and reports progress up to a share of the whole request, in per cent. */
  Outcome<Evidence> collect(EvidenceProgress progress, int share) {
    Optional<Outline> found = queries.find(user, this::outline);
    if (found.isEmpty()) {
      return new Outcome.NotFound<>("evidence");
    }
    Outline outline = found.get();
    List<Reason> reasons = selection.validate(outline.themes());
    if (!reasons.isEmpty()) {
      return new Outcome.Refused<>(reasons);
    }
    List<Part> parts = new ArrayList<>();
    Set<String> toDeclare = new TreeSet<>();
    int done = 0;
    for (ReviewSummary review : outline.reviews()) {
      progress.report(0, share, done++, outline.reviews().size());
      queries
          .find(user, request -> part(request, review, outline.themes(), toDeclare))
          .ifPresent(parts::add);
    }
    return new Outcome.Done<>(
        new Evidence(
            outline.caller(),
            outline.today(),
            selection,
            outline.themes(),
            parts.stream().filter(Part::selected).map(part -> part.checked().review()).toList(),
            parts.stream()
                .filter(Part::lacksFindings)
                .map(part -> part.checked().review())
                .toList(),
            parts.stream().flatMap(part -> part.checked().omissions().stream()).toList(),
            outline.someClosed() || !toDeclare.isEmpty(),
            List.copyOf(toDeclare)));
  }

  private Optional<Outline> outline(RequestContext request) {
    if (!EvidenceService.isAllowed(request.caller())) {
      return Optional.empty();
    }
    ReviewSummaries all = new ReviewSummaryQuery(request).read();
    List<ReviewSummary> reviews =
        all.includingConflicts().stream().filter(row -> row.isInCase() || row.imported()).toList();
    return Optional.of(
        new Outline(
            request.caller(),
            request.today(),
            request.data().history().themes(request.today()),
            reviews.stream().filter(all::canOpen).filter(selection::covers).toList(),
            !reviews.stream().allMatch(all::canOpen)));
  }

  private Optional<Part> part(
      RequestContext request, ReviewSummary summary, Themes themes, Set<String> toDeclare) {
    Optional<ReviewEvidence> read =
        summary.imported()
            ? new VisibleHistory(request)
                .find(summary.subject())
                .map(past -> new PastEvidenceReader(request, past).read(summary))
            : CaseEvidenceReader.open(request, summary.subject())
                .map(reader -> reader.review(summary));
    if (read.isEmpty() && !summary.imported() && awaitsDeclarations(request, summary)) {
      toDeclare.add(summary.reference());
    }
    return read.filter(review -> selection.covers(review.about()))
        .filter(review -> summary.countsAsReview() || !review.isEmpty())
        .flatMap(review -> part(request, review, themes));
  }

  private static boolean awaitsDeclarations(RequestContext request, ReviewSummary summary) {
    return request
        .open(summary.reference())
        .filter(opened -> !opened.undeclared().isEmpty())
        .isPresent();
  }

  private Optional<Part> part(RequestContext request, ReviewEvidence whole, Themes themes) {
    ReviewEvidence review =
        selection
            .theme()
            .map(theme -> whole.onTheme(ids -> themes.includes(ids, theme)))
            .orElse(whole);
    boolean selected = selection.theme().isEmpty() || !review.isEmpty();
    boolean lacksFindings = whole.findings().isEmpty() && whole.summary().countsAsReview();
    if (!selected && !lacksFindings) {
      return Optional.empty();
    }
    EvidenceLog log = new EvidenceLog(request);
    log.checked(review);
    return Optional.of(
        new Part(
            new EvidenceCheck(request, fileTexts, log.casesOf(review), others).pass(review),
            selected,
            lacksFindings));
  }
}
