package org.candour.casework.cases;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.engine.Engine;
import org.candour.engine.access.Drawn;
import org.candour.engine.access.Merged;
import org.candour.engine.access.PaperStanding;
import org.candour.engine.progress.ReviewStanding;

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
    Optional<PaperStanding> paper,
    List<Drawn> drawn,
    boolean partly,
    Optional<Merged> merged) {
  public PaperView {
    drawn = List.copyOf(drawn);
  }

  /** Returns the paper with the given id in a review, or empty if there is none. */
  static Optional<PaperView> of(CaseView view, String review, String paper, Instant now) {
    if (!view.toDeclare().isEmpty()) {
      return Optional.of(hidden(view, Optional.empty()));
    }
    return view.papers().stream()
        .filter(one -> one.review().equals(review) && one.paper().id().equals(paper))
        .findFirst()
        .flatMap(one -> view.assessment().review(review).map(its -> of(view, its, one, now)));
  }

  private static PaperView of(
      CaseView view, ReviewStanding review, PaperStanding its, Instant now) {
    if (!its.against().isEmpty()) {
      return hidden(view, Optional.of(its));
    }
    List<Drawn> drawn = Engine.drawn(view.history(), review, its.paper(), now);
    boolean partly =
        drawn.stream().anyMatch(one -> view.partly().contains(one.place()))
            || view.unseen().stream()
                .filter(unseen -> unseen.review().equals(review.review()))
                .anyMatch(unseen -> its.paper().drawnFrom().contains(unseen.step().id()));
    return new PaperView(
        view,
        Optional.of(its),
        drawn,
        partly,
        Engine.merged(view.history(), review, its.paper(), now));
  }

  private static PaperView hidden(CaseView view, Optional<PaperStanding> its) {
    return new PaperView(view, its, List.of(), false, Optional.empty());
  }
}
