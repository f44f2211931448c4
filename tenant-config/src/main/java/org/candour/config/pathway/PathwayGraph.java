package org.candour.config.pathway;

import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StepGuard.After;

/** How the editor addresses the steps of a review type and the links between them. */
public final class PathwayGraph {
  private PathwayGraph() {}

  /** Returns the document path of a review type. */
  public static String path(ReviewType review) {
    return review.isOfCase() ? "case duties" : "reviews." + review.id();
  }

  /** Returns the document path of a review type's steps. */
  public static String stepsPath(ReviewType review) {
    return review.isOfCase() ? path(review) : path(review) + ".steps";
  }

  /** Writes each link as a step id, or as {@code step=outcome} if that outcome is needed. */
  public static List<String> linkCodes(List<After> prerequisites) {
    return prerequisites.stream()
        .flatMap(
            link ->
                link.outcomes().isEmpty()
                    ? Stream.of(link.step())
                    : link.outcomes().stream().sorted().map(outcome -> link.step() + "=" + outcome))
        .toList();
  }
}
