package org.candour.engine.assessment;

import java.util.Optional;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Step;
import org.candour.engine.validation.KnownEntry;

/**
 * Treats an agency that answers that it is involved as if it had been named, so that it does not
 * have to be named separately.
 */
record SelfDeclaredInvolvement(FrameworkHistory frameworks) {

  /** Returns the agency that an entry's answer makes involved, if any. */
  Optional<String> agencyInvolvedBy(KnownEntry known, ReviewJournalIndex review) {
    if (!(known.event() instanceof StepDone stepDone)) {
      return Optional.empty();
    }
    return frameworks
        .version(review.version())
        .flatMap(
            f ->
                review.isOfCase()
                    ? f.ofCase()
                    : Optional.ofNullable(f.reviews().get(review.type())))
        .flatMap(type -> type.step(stepDone.step()))
        .filter(
            step ->
                step instanceof Step.Obligation duty
                    && stepDone.answer().filter(duty.involving()::contains).isPresent())
        .flatMap(step -> stepDone.agency());
  }
}
