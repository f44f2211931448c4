package org.candour.config.lint;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.Occasion;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReviewType;

/** Reports an occasion or paper that names a step which its review does not have. */
final class UnknownStepCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (Occasion occasion : framework.occasions().values()) {
      Violations inKey = found.in("occasions." + occasion.id() + ".step");
      occasion.review().ifPresent(id -> checkSteps(framework, id, occasion.step().stream(), inKey));
    }
    for (Paper paper : framework.papers().values()) {
      Violations inPaper = found.in("papers." + paper.id());
      Stream<String> sources =
          paper.drawnFrom().stream().filter(step -> !step.equals(Paper.REFERRAL));
      Stream<String> conditions =
          paper.seenBy().stream()
              .flatMap(access -> Stream.of(access.after(), access.until(), access.once()))
              .flatMap(Optional::stream);
      checkSteps(framework, paper.review(), sources, inPaper.in("drawn from"));
      checkSteps(framework, paper.review(), conditions, inPaper.in("seen by"));
      checkSteps(framework, paper.review(), paper.draftUntil().stream(), inPaper.in("draft until"));
    }
  }

  private static void checkSteps(
      Framework framework, String review, Stream<String> ids, Violations found) {
    ReviewType type = framework.reviews().get(review);
    if (type != null) {
      ids.filter(id -> type.step(id).isEmpty())
          .forEach(id -> found.add(Kind.DANGLING, "step of “" + type.name() + "”", id));
    }
  }
}
