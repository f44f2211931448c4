package org.candour.application.reporting.late;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.RequestContext;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.ImportedDeadline;
import org.candour.engine.summary.ReviewSummary;

/** An imported review that is unfinished and past its limit, and that no case has taken over. */
record LatePastReview(ReviewSummary review, ImportedDeadline.Due due) implements LateWork {
  static Optional<LatePastReview> of(ReviewSummary review, RequestContext request) {
    return new PastReviewSummariser(request.data())
        .deadlines(review).stream()
            .filter(due -> DueDates.of(due.day()).isOverdue(LondonTime.dayOf(request.now())))
            .min(
                Comparator.comparing(ImportedDeadline.Due::target)
                    .thenComparing(ImportedDeadline.Due::day))
            .map(due -> new LatePastReview(review, due));
  }

  @Override
  public LateItem.Kind kind() {
    return LateItem.Kind.REVIEW;
  }

  @Override
  public LateItem.Standing standing() {
    return due.target() ? LateItem.Standing.PAST_TARGET : LateItem.Standing.OVERDUE;
  }

  @Override
  public String id() {
    return review.subject();
  }

  @Override
  public String reference() {
    return LateAction.PAST_REVIEW;
  }

  @Override
  public Optional<DueDates> dates() {
    return Optional.of(DueDates.of(due.day()));
  }

  @Override
  public Set<String> groups(AnsweringGroups groups, LateSources sources) {
    return groups.of(review);
  }

  @Override
  public Optional<Wording> wording(AnsweringGroups groups, LateSources sources) {
    boolean open = sources.canOpen(review);
    if (!open && !sources.seesWithoutText(review)) {
      return Optional.empty();
    }
    return Optional.of(
        new Wording(
            Quote.fixed(PolicyWords.kind(review) + review.originNote()),
            sources
                .quote(review, open ? review.reference() : "")
                .map(name -> name.orElse(reference()))
                .orElse(Quote.fixed(reference())),
            groups.owner(review, Optional.empty()),
            status(),
            Quote.fixed("It was imported as under way, and has not been continued as a case"),
            "",
            open ? review.path() : ""));
  }
}
