package org.candour.engine.people;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.SamplingEvent.SampleDrawn;
import org.candour.domain.rule.Reason;
import org.candour.engine.scrutiny.SampleDraw;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates an audit sample. That only the scrutineer draws it, and how, is the product's rule
 * rather than a partnership's: a sample chosen by anyone else would audit nothing.
 */
final class SampleValidator {
  private SampleValidator() {}

  static void validate(SampleDrawn sampleDrawn, PeopleContext context, ValidationResult result) {
    if (!context.isScrutineer()
        && !(sampleDrawn.audit().isPresent()
            && context.authority().scrutinises(context.proposal().by().person()))) {
      result.addViolation(
          Reason.authority("Only the scrutineer can choose an audit sample.")
              .withRemedy("Ask the scrutineer to choose it."));
    }
    if (context.proposal().basis() == EntryBasis.REPORT) {
      result.addViolation(
          Reason.integrity("basis", "A sample cannot be recorded as a past event.")
              .withRemedy("Choose the sample now."));
    }
    List<Reason> errors =
        SampleDraw.validate(
            sampleDrawn.seed(), sampleDrawn.size(), sampleDrawn.from(), sampleDrawn.to());
    result.addViolation(errors);
    if (errors.isEmpty()) {
      result.addViolation(checkDraw(sampleDrawn));
    }
  }

  private static Optional<Reason> checkDraw(SampleDrawn sampleDrawn) {
    if (sampleDrawn.population() < 1) {
      return Optional.of(
          Reason.integrity(
                  "to",
                  "There are no cases to sample: you cannot see any "
                      + new SamplingFrame(
                              sampleDrawn.from(), sampleDrawn.to(), sampleDrawn.concept())
                          .displayText()
                      + ".")
              .withRemedy("Enter a longer period, or include all types of review."));
    }
    return matchesSeed(sampleDrawn)
        ? Optional.empty()
        : Optional.of(
            Reason.integrity("drawn", "These cases do not match the seed.")
                .withRemedy("Choose the sample again."));
  }

  /**
   * Checks that the sample has the requested size (or the whole population, if smaller), has no
   * duplicates and is in the seed's order.
   */
  private static boolean matchesSeed(SampleDrawn sampleDrawn) {
    List<String> drawn = sampleDrawn.drawn();
    return drawn.size() == Math.min(sampleDrawn.size(), sampleDrawn.population())
        && Set.copyOf(drawn).size() == drawn.size()
        && new SampleDraw(sampleDrawn.seed(), sampleDrawn.size()).of(drawn).equals(drawn);
  }
}
