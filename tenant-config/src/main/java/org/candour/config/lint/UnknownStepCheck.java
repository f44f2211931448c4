package org.candour.config.lint;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.Occasion;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReviewType;

/** Reports an occasion or paper that names a step which its review does not have. */
final class UnknownStepCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return Stream.concat(
        framework.occasions().values().stream().flatMap(occasion -> of(framework, occasion)),
        framework.papers().values().stream().flatMap(paper -> of(framework, paper)));
  }

  private static Stream<Violation> of(Framework framework, Occasion occasion) {
    return of(
        framework, occasion.review(), occasion.step(), "occasions." + occasion.id() + ".step");
  }

  private static Stream<Violation> of(Framework framework, Paper paper) {
    String path = "papers." + paper.id();
    Stream<Violation> drawn =
        paper.drawnFrom().stream()
            .filter(step -> !step.equals(Paper.REFERRAL))
            .flatMap(
                step ->
                    of(
                        framework,
                        Optional.of(paper.review()),
                        Optional.of(step),
                        path + ".drawn from"));
    Stream<Violation> seen =
        IntStream.range(0, paper.seenBy().size())
            .boxed()
            .flatMap(i -> of(framework, paper, i, path + ".seen by"));
    Stream<Violation> draft =
        of(framework, Optional.of(paper.review()), paper.draftUntil(), path + ".draft until");
    return Stream.concat(Stream.concat(drawn, seen), draft);
  }

  private static Stream<Violation> of(Framework framework, Paper paper, int number, String path) {
    Paper.Access access = paper.seenBy().get(number);
    return Stream.of(access.after(), access.until(), access.once())
        .flatMap(step -> of(framework, Optional.of(paper.review()), step, path));
  }

  private static Stream<Violation> of(
      Framework framework, Optional<String> review, Optional<String> step, String path) {
    return review.map(framework.reviews()::get).stream()
        .flatMap(
            (ReviewType type) ->
                step
                    .filter(id -> type.step(id).isEmpty())
                    .map(id -> Violation.dangling(path, "step of “" + type.name() + "”", id))
                    .stream());
  }
}
