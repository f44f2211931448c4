package org.candour.application.assurance.evidence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reviews.actions.ImportedAction;
import org.candour.domain.time.DueDates;
import org.candour.engine.summary.ReviewSummary;

/** Reads the evidence of an imported review. Its title is left out, because it may be a name. */
record PastEvidenceReader(RequestContext request, PastReview review) {
  ReviewEvidence read(ReviewSummary summary) {
    return new ReviewEvidence(
        summary,
        review.continuedIn().map(LiveCase::reference).orElse(review.reference()),
        AgeGroup.of(summary, request.framework(), List.of()),
        summary.published(),
        items(PastItem.Kind.FINDING)
            .map(
                item ->
                    new ReviewEvidence.Finding(
                        number(item),
                        item.text(),
                        themes(item),
                        item.goodPractice(),
                        false,
                        List.of()))
            .toList(),
        items(PastItem.Kind.RECOMMENDATION)
            .map(
                item ->
                    new ReviewEvidence.Recommendation(
                        item.id(), number(item), item.text(), themes(item), "", "", List.of()))
            .toList(),
        actions(),
        0);
  }

  /** What has moved into the case that continues the review is shown under that case. */
  private Stream<PastItem> items(PastItem.Kind kind) {
    return review.items(kind).stream()
        .filter(
            item ->
                item.tracked().isEmpty()
                    || !item.tracked().map(PastItem.Tracked::in).equals(review.continuedIn()));
  }

  private String number(PastItem item) {
    return item.number().isEmpty()
        ? Integer.toString(review.items(item.kind()).indexOf(item) + 1)
        : item.number();
  }

  private List<String> themes(PastItem item) {
    return item.themes().isEmpty() ? review.themes() : item.themes();
  }

  /** An action that has become an ordinary one is shown as it is now. */
  private List<ReviewEvidence.Action> actions() {
    Map<String, Optional<CaseEvidenceReader>> cases = new HashMap<>();
    List<ReviewEvidence.Action> actions = new ArrayList<>();
    for (PastItem item : items(PastItem.Kind.ACTION).toList()) {
      item.tracked()
          .map(
              tracked ->
                  cases
                      .computeIfAbsent(
                          tracked.in().id(), id -> CaseEvidenceReader.open(request, id))
                      .flatMap(live -> live.action(tracked.action(), number(item), item.parent())))
          .orElseGet(() -> Optional.of(asImported(item)))
          .ifPresent(actions::add);
    }
    return actions;
  }

  private ReviewEvidence.Action asImported(PastItem item) {
    PastItem.Progress progress = item.progress();
    return new ReviewEvidence.Action(
        review.id(),
        item.id(),
        number(item),
        item.parent(),
        item.text(),
        new ImportedAction(request.caller(), review, item).owner(),
        new ReviewEvidence.Standing(
            stage(progress),
            progress.status().label(),
            progress.due().map(DueDates::of),
            progress.done()),
        item.notes(),
        new ReviewEvidence.Impact("", progress.effect(), progress.checked(), "", Optional.empty()),
        List.of());
  }

  private ReviewEvidence.Stage stage(PastItem.Progress progress) {
    return switch (progress.status()) {
      case REPORTED_DONE, COMPLETED -> ReviewEvidence.Stage.COMPLETED;
      case CLOSED -> ReviewEvidence.Stage.ABANDONED;
      case NOT_RECORDED -> ReviewEvidence.Stage.NOT_RECORDED;
      case NOT_STARTED, IN_PROGRESS, CLOSURE_REQUESTED, AWAITING_SIGN_OFF ->
          progress.isOverdue(request.today())
              ? ReviewEvidence.Stage.OVERDUE
              : ReviewEvidence.Stage.OPEN;
    };
  }
}
