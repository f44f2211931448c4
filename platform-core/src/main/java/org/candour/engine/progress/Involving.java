package org.candour.engine.progress;

import java.util.Optional;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.History;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Step;

/**
 * Treats an agency that answers that it is involved as if it had been named, so that it does not
 * have to be named separately.
 */
record Involving(History frameworks) {

  /** Returns the agency that an entry's answer makes involved, if any. */
  Optional<String> by(KnownEntry known, ReviewRecord review) {
    return known.what() instanceof StepDone it
        ? frameworks
            .version(review.version())
            .flatMap(
                f ->
                    review.isOfCase()
                        ? f.ofCase()
                        : Optional.ofNullable(f.reviews().get(review.type())))
            .flatMap(type -> type.step(it.step()))
            .filter(
                step ->
                    step instanceof Step.Obligation duty
                        && it.answer().filter(duty.involving()::contains).isPresent())
            .flatMap(step -> it.agency())
        : Optional.empty();
  }
}
