package org.candour.application.reporting.periodreports;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.application.reporting.summary.ReviewReleases;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.summary.ReviewSummary;

/**
 * Reads the text that a report may quote. A review's text is cleared for everyone only while the
 * review is published, and all text must pass the disclosure check.
 */
final class CaseQuotations {
  private record Source(LoadedCase loaded, CaseIdentifiers details) {}

  private final RequestContext request;
  private final ReviewSummaries today;
  private final DraftPurpose purpose;
  private final DisclosureCheck check;
  private final Map<List<String>, LocalDate> published = new HashMap<>();
  private final Map<String, Source> cases = new HashMap<>();
  private final Map<String, Optional<PastReview>> imported = new HashMap<>();
  private final Map<List<String>, Boolean> searched = new HashMap<>();
  private boolean omitted;

  CaseQuotations(RequestContext request, ReviewSummaries today, DraftPurpose purpose) {
    this.request = request;
    this.today = today;
    this.purpose = purpose;
    check = new DisclosureCheck(request);
    today
        .includingConflicts()
        .forEach(
            row ->
                row.published()
                    .ifPresent(day -> published.put(List.of(row.subject(), row.review()), day)));
  }

  /**
   * Returns when it was published, even after the period, unless it was withdrawn or never public.
   */
  Optional<LocalDate> publishedOn(ReviewSummary row) {
    return Optional.ofNullable(published.get(List.of(row.subject(), row.review())))
        .filter(day -> releases(row).isStillPublic());
  }

  private ReviewReleases releases(ReviewSummary row) {
    return ReviewReleases.of(journal(row), row.review());
  }

  /** Returns a matter's title or a review's published title, or else its kind. */
  String label(ReviewSummary row) {
    Optional<String> title =
        row.kind() == ReviewSummary.Kind.MATTER
            ? new MatterAnswers(journal(row), Instant.MAX)
                .title()
                .flatMap(text -> checked(row, text))
            : publishedOn(row).flatMap(day -> publishedTitle(row));
    return title.orElseGet(() -> new FullReviews(request.framework()).name(row));
  }

  private Optional<String> publishedTitle(ReviewSummary row) {
    return releases(row)
        .publicEdition()
        .map(edition -> edition.content().title())
        .filter(title -> !title.isBlank())
        .or(() -> past(row).flatMap(review -> checked(row, review.title())));
  }

  /** Returns the findings of a published review, or else a label and its recommendations. */
  List<String> findings(ReviewSummary row) {
    if (publishedOn(row).isEmpty()) {
      return List.of();
    }
    Stream<String> earlier =
        past(row).stream()
            .flatMap(review -> review.items(PastItem.Kind.FINDING).stream())
            .map(PastItem::text);
    List<String> findings =
        Stream.concat(
                recordedFindings(row).stream(),
                earlier.flatMap(text -> checked(row, text).stream()))
            .toList();
    if (!findings.isEmpty()) {
      return findings;
    }
    List<String> recommended =
        row.recommendations().stream()
            .flatMap(made -> recommendation(row, made.id()).stream())
            .toList();
    return recommended.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(ReviewLists.RECOMMENDED), recommended.stream()).toList();
  }

  /** Returns a live record's findings that were shared with the partnership or published. */
  List<String> recordedFindings(ReviewSummary row) {
    return new LearningJournal(journal(row))
        .findings().stream()
            .filter(finding -> finding.review().equals(row.review()))
            .filter(finding -> finding.filed().shared() || publishedOn(row).isPresent())
            .flatMap(finding -> checked(row, finding.text()).stream())
            .distinct()
            .toList();
  }

  Optional<String> recommendation(ReviewSummary row, String id) {
    return quote(row, id, plan -> plan.recommendation(id).flatMap(made -> text(made.text())));
  }

  /** Returns the partnership's response to a recommendation, with its reason. */
  Optional<String> response(ReviewSummary row, String id) {
    return row.imported()
        ? Optional.empty()
        : quote(
            row,
            id,
            plan ->
                plan.recommendation(id)
                    .flatMap(
                        made ->
                            made.answer()
                                .map(
                                    answer ->
                                        answer.response().label()
                                            + ". "
                                            + made.reason()
                                                .flatMap(CaseQuotations::text)
                                                .orElse(""))));
  }

  Optional<String> action(ReviewSummary row, String id) {
    return quote(row, id, description(id));
  }

  /** Quotes an action from a review that the caller can open, even if it is unpublished. */
  Optional<String> actionForBoard(ReviewSummary row, String id) {
    return read(row, id, description(id));
  }

  private static Function<ActionPlan, Optional<String>> description(String id) {
    return plan -> plan.action(id).flatMap(found -> text(found.description()));
  }

  private Optional<String> quote(
      ReviewSummary row, String id, Function<ActionPlan, Optional<String>> live) {
    if (row.kind() != ReviewSummary.Kind.MATTER && publishedOn(row).isEmpty()) {
      return Optional.empty();
    }
    return read(row, id, live);
  }

  private Optional<String> read(
      ReviewSummary row, String id, Function<ActionPlan, Optional<String>> live) {
    Optional<String> text =
        row.imported()
            ? past(row).flatMap(review -> review.item(id)).map(PastItem::text)
            : live.apply(source(row).loaded().assessment().plan());
    return text.flatMap(found -> checked(row, found));
  }

  /** Empty if the value was erased. */
  private static Optional<String> text(Value value) {
    return Optional.of(value.open()).filter(Value.Text.class::isInstance).map(Value::displayText);
  }

  /**
   * Returns the text unless it may identify a person. A report has a wider audience than any
   * earlier confirmation.
   */
  Optional<String> checked(ReviewSummary row, String text) {
    if (text.isBlank()) {
      return Optional.empty();
    }
    boolean clear =
        searched.computeIfAbsent(
            List.of(row.subject(), row.review(), text), key -> isClear(row, text));
    omitted |= !clear;
    return clear ? Optional.of(text.strip()) : Optional.empty();
  }

  /**
   * A person who can open the record could use a draft to try names, so it ignores cases closed to
   * them.
   */
  private boolean isClear(ReviewSummary row, String text) {
    DisclosureCheck.Matches matches =
        check.search(
            text,
            SearchScope.ofPublic(row.imported() ? CaseIdentifiers.none() : source(row).details()));
    if (matches.restricted()) {
      return false;
    }
    return (purpose != DraftPurpose.RELEASE && today.canOpen(row))
        ? matches.shown().isEmpty()
        : matches.isEmpty();
  }

  /** Returns whether any text has failed the disclosure check since the last call. */
  boolean takeOmissions() {
    boolean any = omitted;
    omitted = false;
    return any;
  }

  private List<JournalEntry> journal(ReviewSummary row) {
    return row.imported() ? List.of() : source(row).loaded().journal().entries();
  }

  private Source source(ReviewSummary row) {
    return cases.computeIfAbsent(
        row.subject(),
        id -> {
          if (today.canOpen(row)) {
            request.logAccess(ReadKind.ACTIONS, id);
          }
          CaseRow stored = request.caseById(id).orElseThrow();
          LoadedCase loaded = request.load(stored);
          return new Source(
              loaded, request.data().cases().identifiersIn(stored, loaded.journal().entries()));
        });
  }

  private Optional<PastReview> past(ReviewSummary row) {
    return row.imported()
        ? imported.computeIfAbsent(
            row.subject(),
            id -> request.repository(HistoryRepository.class).find(request.partnership(), id))
        : Optional.empty();
  }
}
