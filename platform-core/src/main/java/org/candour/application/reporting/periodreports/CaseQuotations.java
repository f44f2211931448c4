package org.candour.application.reporting.periodreports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.domain.criteria.Value;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.summary.ReviewSummary;

/**
 * Reads the text that a report quotes from live and imported reviews, as the caller may see it.
 * Each case that is read goes in its access log.
 */
final class CaseQuotations {

  static final String CLOSED = "Not shown, because you cannot open this review.";
  static final String PERSONAL = "[Not quoted, because it may identify a person.]";

  private static final String NOT_SHARED =
      "[Findings that have not been shared or published are not quoted.]";
  private static final String WITHDRAWN = "[Not quoted, because the publication was withdrawn.]";

  private record Source(CaseView view, CaseIdentifiers details) {}

  private final RequestContext request;
  private final Viewpoint viewpoint;
  private final DisclosureCheck check;
  private final Map<String, Optional<Source>> cases = new HashMap<>();
  private final Map<String, Optional<PastReview>> imported = new HashMap<>();
  private final Map<String, String> labels = new HashMap<>();
  private final Map<String, Integer> numbers = new HashMap<>();

  CaseQuotations(RequestContext request, Viewpoint viewpoint) {
    this.request = request;
    this.viewpoint = viewpoint;
    this.check = new DisclosureCheck(request);
  }

  /** Returns the caller's view of a live case or matter that they read in full. */
  Optional<CaseView> view(ReviewSummary row) {
    return source(row).map(Source::view);
  }

  private Optional<Source> source(ReviewSummary row) {
    if (row.imported() || !viewpoint.canOpen(row)) {
      return Optional.empty();
    }
    return cases.computeIfAbsent(
        row.subject(),
        id ->
            request
                .open(row.reference())
                .map(
                    opened -> {
                      request.accessLog().logAccess(request.caller(), ReadKind.ACTIONS, id);
                      return new Source(
                          CaseService.currentView(request, opened),
                          request
                              .data()
                              .cases()
                              .identifiersIn(opened.row(), opened.journal().entries()));
                    }));
  }

  private Optional<PastReview> past(ReviewSummary row) {
    return row.imported() && viewpoint.canOpen(row)
        ? imported.computeIfAbsent(
            row.subject(),
            id -> request.tx().repository(HistoryRepository.class).find(request.partnership(), id))
        : Optional.empty();
  }

  /** Returns what the report calls a review: its published title, or else a number of its own. */
  String label(ReviewSummary row) {
    if (row.kind() == ReviewSummary.Kind.MATTER) {
      return view(row)
          .flatMap(MatterView::of)
          .map(matter -> checked(row, matter.title()))
          .orElse(row.typeName());
    }
    String key = row.subject() + "/" + row.review();
    int number = numbers.computeIfAbsent(key, next -> labels.size() + 1);
    return labels.computeIfAbsent(key, next -> publishedTitle(row).orElse("Review " + number));
  }

  private Optional<String> publishedTitle(ReviewSummary row) {
    if (row.published().isEmpty()) {
      return Optional.empty();
    }
    return view(row).stream()
        .flatMap(view -> ReleaseStatus.all(view.history()).stream())
        .filter(release -> release.key().review().equals(row.review()))
        .flatMap(release -> release.live().stream())
        .map(edition -> edition.content().title())
        .findFirst()
        .or(() -> past(row).map(review -> checked(row, review.title())))
        .filter(title -> !title.isBlank());
  }

  /** Returns a review's findings or, if it has none, its recommendations. */
  List<String> findings(ReviewSummary row) {
    if (isWithdrawn(row)) {
      return List.of(WITHDRAWN);
    }
    Stream<String> live =
        view(row).stream()
            .flatMap(view -> new LearningJournal(view.history()).findings().stream())
            .filter(finding -> finding.review().equals(row.review()))
            .map(
                finding ->
                    finding.filed().shared() || row.published().isPresent()
                        ? finding.text()
                        : NOT_SHARED)
            .distinct();
    Stream<String> earlier =
        past(row).stream()
            .flatMap(review -> review.items(PastItem.Kind.FINDING).stream())
            .map(PastItem::text);
    List<String> findings =
        Stream.concat(live, earlier)
            .filter(text -> !text.isEmpty())
            .map(text -> checked(row, text))
            .toList();
    return findings.isEmpty()
        ? row.recommendations().stream()
            .map(made -> "Recommendation: " + recommendation(row, made.id()))
            .toList()
        : findings;
  }

  private boolean isWithdrawn(ReviewSummary row) {
    return view(row).stream()
        .flatMap(view -> ReleaseStatus.all(view.history()).stream())
        .anyMatch(
            release ->
                release.key().review().equals(row.review()) && release.withdrawal().isPresent());
  }

  String recommendation(ReviewSummary row, String id) {
    return quote(
        row,
        plan(row)
            .flatMap(plan -> plan.recommendation(id))
            .map(made -> made.text().displayText())
            .or(() -> item(row, id)));
  }

  /** Returns the partnership's response to a recommendation, with its reason. */
  String response(ReviewSummary row, String id) {
    return quote(
        row,
        plan(row)
            .flatMap(plan -> plan.recommendation(id))
            .flatMap(
                made ->
                    made.answer()
                        .map(
                            answer ->
                                answer.response().label()
                                    + ". "
                                    + made.reason().map(Value::displayText).orElse(""))));
  }

  String action(ReviewSummary row, String id) {
    return quote(
        row,
        plan(row)
            .flatMap(plan -> plan.action(id))
            .map(action -> action.description().displayText())
            .or(() -> item(row, id)));
  }

  private Optional<ActionPlan> plan(ReviewSummary row) {
    return view(row).map(view -> view.assessment().plan());
  }

  private Optional<String> item(ReviewSummary row, String id) {
    return past(row).stream()
        .flatMap(review -> review.items().stream())
        .filter(item -> item.id().equals(id))
        .map(PastItem::text)
        .findFirst();
  }

  private String quote(ReviewSummary row, Optional<String> text) {
    return text.map(found -> checked(row, found)).orElse("Not recorded");
  }

  /**
   * A report has a wider audience than any earlier confirmation. Only sending it considers cases
   * that are closed to the caller.
   */
  private String checked(ReviewSummary row, String text) {
    DisclosureCheck.Matches matches =
        check.search(
            text,
            SearchScope.ofPublic(
                source(row).map(Source::details).orElseGet(CaseIdentifiers::none)));
    boolean clear =
        viewpoint.purpose() == Viewpoint.Purpose.RELEASE
            ? matches.isEmpty()
            : matches.shown().isEmpty();
    return clear ? text.strip() : PERSONAL;
  }
}
