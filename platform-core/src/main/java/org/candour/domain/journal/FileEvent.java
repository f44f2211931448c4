package org.candour.domain.journal;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event about the files of a case. */
public sealed interface FileEvent extends JournalEvent {
  /**
   * A file was attached to the case or to one of its steps.
   *
   * @param review the step's review; empty for the case as a whole
   * @param agency the agency that owns the file, if each involved agency owes a response
   */
  @Stored("file-attached")
  record FileAttached(
      Optional<String> review,
      Optional<String> step,
      Optional<String> agency,
      AttachedFile file,
      Map<String, Value> answers)
      implements FileEvent {
    public FileAttached {
      answers = Map.copyOf(answers);
    }

    /** Returns the step that the file belongs to, if any. */
    public Optional<ReviewStepKey> of() {
      return review.flatMap(reviewId -> step.map(stepId -> new ReviewStepKey(reviewId, stepId)));
    }

    @Override
    public Optional<AttachedFile> attachedFile() {
      return Optional.of(file);
    }

    /** Returns a copy with all file details withheld. */
    public FileAttached withheld() {
      return new FileAttached(review, step, agency, AttachedFile.withheld(), Map.of());
    }

    @Override
    public JournalEvent withAnswers(Map<String, Value> other) {
      return new FileAttached(review, step, agency, file, other);
    }
  }
}
