package org.candour.api.policy;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.config.lint.UnreachableSteps;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.pathway.SampleDates;
import org.candour.config.pathway.StepSummary;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.time.WorkingCalendar;

/** The pathways of a version, with the due dates of a case that is referred today. */
public record PathwaysResponse(List<PathwayOutline> pathways) implements JsonResponse {

  /** A review type's steps, in the order of its diagram. */
  public record PathwayOutline(String type, String name, List<PathwayStepOutline> steps) {}

  /** A step as its card shows it. */
  public record PathwayStepOutline(
      String step,
      String name,
      String who,
      String deadline,
      List<String> after,
      Optional<LocalDate> sampleDue,
      Optional<String> unreachable) {}

  static PathwaysResponse of(Framework framework, LocalDate today, WorkingCalendar calendar) {
    return new PathwaysResponse(
        framework.pathways().stream()
            .map(review -> outline(framework, review, new SampleDates(review, today, calendar)))
            .toList());
  }

  private static PathwayOutline outline(Framework framework, ReviewType review, SampleDates dates) {
    Map<String, UnreachableSteps.Finding> unreachable = UnreachableSteps.in(review);
    return new PathwayOutline(
        review.id(),
        review.name(),
        PathwayLayout.of(review).steps().stream()
            .map(step -> new StepSummary(framework, review, step))
            .map(
                summary ->
                    new PathwayStepOutline(
                        summary.step().id(),
                        summary.name(),
                        summary.owner(),
                        summary.deadline(),
                        PathwayGraph.linkCodes(StepGraph.links(summary.step())),
                        dates.due(summary.step()),
                        Optional.ofNullable(unreachable.get(summary.step().id()))
                            .map(UnreachableSteps.Finding::why)))
            .toList());
  }
}
