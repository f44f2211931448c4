package org.candour.config.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.check.Checks.Found;
import org.candour.config.defect.Defect.Kind;
import org.candour.framework.Framework;
import org.candour.pathway.Guard;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;

/**
 * Reports {@code only who answered} where the step, or the earlier step it names, is not answered
 * separately by each agency.
 */
final class AnsweredAmiss implements Checks.Check {
  private static final String KEY = "only who answered";

  @Override
  public Stream<Found> of(Framework framework) {
    return EveryStep.each(
        framework,
        (review, step) ->
            step.guard().answered().stream()
                .flatMap(how -> why(review, step, how).stream())
                .limit(1)
                .map(
                    why -> {
                      String path = EveryStep.path(review, step);
                      return new Found(
                          List.of(path + "." + KEY, path), Kind.NOT_TOGETHER, List.of(KEY, why));
                    }));
  }

  private static Optional<String> why(ReviewType review, Step step, Guard.After how) {
    if (!(step.owner() instanceof Owner.ByAgency)) {
      return Optional.of("who: " + step.owner().name());
    }
    return review
        .step(how.step())
        .filter(earlier -> !(earlier.owner() instanceof Owner.ByAgency))
        .map(earlier -> "a step of " + earlier.owner().name());
  }
}
