package org.candour.web.cases;

import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.assessment.StepStatus;

/** Says that a step which is completed by accepting actions is waiting for their owners. */
public final class AwaitedOwners {
  private AwaitedOwners() {}

  /** Returns text such as "Waiting for 2 owners"; empty for any other step. */
  public static Optional<String> of(CaseView view, String review, String step) {
    return view.assessment()
        .step(review, step)
        .filter(
            status ->
                status.state() == StepStatus.State.OPEN
                    && status.step().items().isFor(StepItems.ForEach.ACTION))
        .map(status -> view.assessment().plan().ofReview(review).ownersYetToAccept())
        .filter(count -> count > 0)
        .map(count -> "Waiting for " + count + (count == 1 ? " owner" : " owners"));
  }
}
