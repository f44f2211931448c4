package org.candour.application.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.engine.PaperEngine;
import org.candour.engine.access.MergedTable;
import org.candour.engine.access.PaperSource;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.assessment.ReviewStatus;

/**
 * A paper of a case as shown to a user.
 *
 * <p>It is assembled on each request from what the user may see, so it never contains erased data.
 *
 * @param view the case
 * @param paper empty while the user still has to make a required declaration
 * @param drawn the source answers; empty if the user may not see the paper
 * @param partly whether another rule withholds some of the source answers from the user
 * @param merged the entries that the paper merges into one sequence; empty if it merges none
 */
public record PaperView(
    CaseView view,
    Optional<PaperStatus> paper,
    List<PaperSource> drawn,
    boolean partly,
    Optional<MergedTable> merged) {
  public PaperView {
    drawn = List.copyOf(drawn);
  }

  /** Returns the paper with the given id in a review, or empty if there is none. */
  static Optional<PaperView> of(CaseView view, String review, String paper, Instant now) {
    if (!view.toDeclare().isEmpty()) {
      return Optional.of(hidden(view, Optional.empty()));
    }
    return view.papers().stream()
        .filter(
            paperStatus ->
                paperStatus.review().equals(review) && paperStatus.paper().id().equals(paper))
        .findFirst()
        .flatMap(
            paperStatus ->
                view.assessment()
                    .review(review)
                    .map(reviewStatus -> of(view, reviewStatus, paperStatus, now)));
  }

  private static PaperView of(
      CaseView view, ReviewStatus review, PaperStatus paperStatus, Instant now) {
    if (!paperStatus.against().isEmpty()) {
      return hidden(view, Optional.of(paperStatus));
    }
    List<PaperSource> drawn =
        PaperEngine.paperSources(
            view.history(),
            review,
            paperStatus.paper(),
            now,
            view.seenSubjects(),
            view.frameworks());
    boolean partly =
        drawn.stream().anyMatch(paperSource -> view.redacted().contains(paperSource.sequence()))
            || view.unseen().stream()
                .filter(unseen -> unseen.review().equals(review.review()))
                .anyMatch(unseen -> paperStatus.paper().drawnFrom().contains(unseen.step().id()));
    return new PaperView(
        view,
        Optional.of(paperStatus),
        drawn,
        partly,
        PaperEngine.mergedRows(
            view.history(), review, paperStatus.paper(), now, view.seenSubjects()));
  }

  private static PaperView hidden(CaseView view, Optional<PaperStatus> paperStatus) {
    return new PaperView(view, paperStatus, List.of(), false, Optional.empty());
  }
}
