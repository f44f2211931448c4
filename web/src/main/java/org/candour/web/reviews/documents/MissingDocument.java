package org.candour.web.reviews.documents;

import java.util.Optional;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/** Words for a document that has no file, which say whether one is still expected. */
final class MissingDocument {
  private MissingDocument() {}

  static String describe(ReviewStatus review, ReviewDocument document) {
    Optional<StepStatus> step =
        review.steps().stream()
            .filter(status -> status.step().id().equals(document.step().id()))
            .findFirst();
    if (step.filter(StepStatus::doneOutside).isPresent()) {
      return "Done outside Candour. No copy has been attached.";
    }
    if (step.filter(status -> status.state() == StepStatus.State.MET).isPresent()) {
      return document.isPerAgency()
          ? "No more returns are awaited. No file was attached."
          : "Completed without a file.";
    }
    if (review.isFinished()
        || step.filter(status -> status.state() == StepStatus.State.NOT_ASKED).isPresent()) {
      return "No file was attached, and none is awaited.";
    }
    return "Not attached yet. Waiting for " + document.step().owner().displayText() + ".";
  }
}
