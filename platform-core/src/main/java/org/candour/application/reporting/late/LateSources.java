package org.candour.application.reporting.late;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.UnfinishedWork;
import org.candour.application.reviews.actions.ActionAccessPolicy;
import org.candour.domain.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;

/** Opens the records that the list quotes, each once and only as far as the reader may. */
final class LateSources {
  private final RequestContext request;
  private final Function<ReviewSummary, ReviewSummaries.Access> access;
  private final Map<String, CaseRow> rows = new HashMap<>();
  private final Set<String> blind = new HashSet<>();
  private final Map<String, Optional<VisibleCase>> cases = new HashMap<>();
  private final Map<String, List<ActionStatus>> plans = new HashMap<>();
  private final Map<String, PastReview> imported = new HashMap<>();
  private final Map<String, CaseListings.Listed> listings = new HashMap<>();
  private final Set<String> quoted = new TreeSet<>();

  LateSources(RequestContext request, UnfinishedWork work) {
    this.request = request;
    access = work.access().get();
    work.cases()
        .forEach(
            (row, summary) -> {
              rows.put(row.id(), row);
              if (summary.blind()) {
                blind.add(row.id());
              }
            });
  }

  /** Reads the records that this work quotes, in a fixed number of queries. Call it first. */
  void read(List<LateWork> work) {
    Map<Boolean, List<ReviewSummary>> byOrigin =
        work.stream()
            .flatMap(each -> each.quotedFrom().stream())
            .filter(review -> access.apply(review) == ReviewSummaries.Access.OPEN)
            .collect(Collectors.partitioningBy(ReviewSummary::imported));
    List<CaseRow> live = byOrigin.getOrDefault(false, List.of()).stream().map(this::row).toList();
    request.data().cases().readAhead(live);
    listings.putAll(request.listings().of(live.stream().map(CaseRow::id).toList()));
    request
        .tx()
        .repository(HistoryRepository.class)
        .byIds(
            request.partnership(),
            byOrigin.getOrDefault(true, List.of()).stream()
                .map(ReviewSummary::subject)
                .distinct()
                .toList())
        .forEach(past -> imported.put(past.id(), past));
  }

  RequestContext request() {
    return request;
  }

  /** The stage of a review could give away a step that is hidden until the reader takes theirs. */
  boolean canOpen(ReviewSummary review) {
    return access.apply(review) == ReviewSummaries.Access.OPEN
        && (!blind.contains(review.subject())
            || visible(review).filter(seen -> seen.hiddenSteps().isEmpty()).isPresent());
  }

  boolean seesWithoutText(ReviewSummary review) {
    return access.apply(review) == ReviewSummaries.Access.WITHOUT_TEXT;
  }

  Optional<VisibleCase> visible(ReviewSummary review) {
    return cases.computeIfAbsent(
        review.subject(),
        id -> {
          LoadedCase loaded = load(review);
          return Engine.checkAccess(loaded.caseFile(), loaded.assessment(), request.accessProfile())
                      .open()
                  && Engine.outstandingDeclarations(
                          loaded.caseFile(), loaded.assessment(), request.person())
                      .isEmpty()
              ? Optional.of(
                  Engine.visibleTo(loaded.caseFile(), loaded.assessment(), request.person()))
              : Optional.empty();
        });
  }

  /** The owner of an action reads it without access to its case. */
  Optional<ActionStatus> action(ReviewSummary review, ActionSummary action) {
    if (!canOpen(review) && !request.caller().agencies().contains(action.agency())) {
      return Optional.empty();
    }
    return plans
        .computeIfAbsent(
            review.subject(), id -> new ActionAccessPolicy(request).actionsIn(listed(review)))
        .stream()
        .filter(live -> live.action().equals(action.id()))
        .findFirst();
  }

  Optional<PastReview> past(ReviewSummary review) {
    return canOpen(review) ? Optional.ofNullable(imported.get(review.subject())) : Optional.empty();
  }

  /** Returns the title under which a review is published, or else its reference. */
  Quote name(ReviewSummary review) {
    return Quote.fixed(
        review.published().filter(day -> canOpen(review)).stream()
            .flatMap(
                day ->
                    ReleaseStatus.all(request.data().cases().file(row(review)).journal()).stream())
            .filter(release -> release.key().review().equals(review.review()))
            .flatMap(release -> release.live().stream())
            .filter(ReleaseStatus.Edition::isPublic)
            .map(edition -> edition.content().title())
            .filter(title -> !title.isBlank())
            .findFirst()
            .orElse(review.reference()));
  }

  /** A reason that was erased is not one that nobody gave. */
  Optional<Quote> reason(ReviewSummary review, Value value) {
    return value.open() instanceof Value.Erased
        ? Optional.of(Quote.fixed("The reason was erased"))
        : quote(review, value);
  }

  /** Empty if the value is blank, withheld or erased. */
  Optional<Quote> quote(ReviewSummary review, Value value) {
    return value.open() instanceof Value.Text text ? quote(review, text.text()) : Optional.empty();
  }

  Optional<Quote> quote(ReviewSummary review, String text) {
    if (text.isBlank()) {
      return Optional.empty();
    }
    Optional<CaseRow> from = review.imported() ? Optional.empty() : Optional.of(row(review));
    from.ifPresent(row -> quoted.add(row.id()));
    return Optional.of(new Quote(text, Quote.PERSONAL, from, canOpen(review)));
  }

  void logAccess() {
    if (!quoted.isEmpty()) {
      request.accessLog().logAccesses(request.caller(), ReadKind.ACTIONS, List.copyOf(quoted));
    }
  }

  private LoadedCase load(ReviewSummary review) {
    return request.data().cases().load(row(review), request.now());
  }

  private CaseListings.Listed listed(ReviewSummary review) {
    return listings.computeIfAbsent(
        review.subject(), id -> Objects.requireNonNull(request.listings().of(List.of(id)).get(id)));
  }

  private CaseRow row(ReviewSummary review) {
    return Objects.requireNonNull(rows.get(review.subject()));
  }
}
