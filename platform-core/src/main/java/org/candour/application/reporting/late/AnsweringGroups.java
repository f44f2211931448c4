package org.candour.application.reporting.late;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.summary.OpenDeadline;
import org.candour.engine.summary.ReviewSummary;

/** Says which groups answer for a piece of work, from the part that the policy gives them in it. */
public record AnsweringGroups(Framework framework) {
  static final String BUSINESS_UNIT = "Business unit";

  /** Returns the ids of the bodies that open a matter, or have a step in a review or matter. */
  public Set<String> of(ReviewSummary review) {
    return ofType(review.type());
  }

  /**
   * Returns the same, with the bodies that have the partnership's actions on their agenda. A
   * meeting's actions belong to its group alone.
   */
  public Set<String> ofActions(ReviewSummary review, RequestContext request) {
    return framework
        .pathway(review.type())
        .filter(type -> !review.imported())
        .flatMap(ReviewType::matter)
        .filter(MatterType::holdsMeetingActions)
        .flatMap(
            type ->
                new MatterAnswers(
                        request
                            .data()
                            .cases()
                            .load(review.subject(), request.now())
                            .journal()
                            .entries(),
                        request.now())
                    .group())
        .map(Set::of)
        .orElseGet(() -> overseeing(review));
  }

  private Set<String> overseeing(ReviewSummary review) {
    Stream<String> monitoring =
        framework.bodies().values().stream()
            .filter(
                group -> group.agenda().items().stream().anyMatch(item -> item.shows().isPresent()))
            .map(group -> group.body().id());
    return Stream.concat(bodies(review.type()), monitoring).collect(Collectors.toSet());
  }

  Set<String> ofType(String type) {
    return bodies(type).collect(Collectors.toSet());
  }

  Set<String> ofDuty(RecurringDuty duty) {
    return Stream.concat(duty.body().stream(), bodyOf(duty.owner())).collect(Collectors.toSet());
  }

  /** Names the agency or group that owes a deadline, or else the group that oversees its stage. */
  String owner(ReviewSummary review, Optional<OpenDeadline> deadline) {
    Optional<String> agency =
        deadline.filter(due -> !due.ofReview()).flatMap(due -> StepDeadline.agencyOf(due.owner()));
    return agency
        .map(framework.register()::agencyName)
        .orElseGet(
            () ->
                Stream.concat(
                        deadline.stream()
                            .flatMap(due -> lastBodyBy(review.type(), due.step()).stream()),
                        bodies(review.type()))
                    .flatMap(id -> framework.body(id).stream())
                    .map(body -> body.name())
                    .findFirst()
                    .orElse(BUSINESS_UNIT));
  }

  /** Returns the body that takes a step, or the last that took one on the way to it. */
  private Optional<String> lastBodyBy(String typeId, String stepId) {
    return framework.pathway(typeId).filter(type -> type.step(stepId).isPresent()).stream()
        .flatMap(
            type ->
                type.steps().stream()
                    .filter(step -> step.id().equals(stepId) || type.precedes(step.id(), stepId)))
        .flatMap(step -> bodyOf(step.owner()))
        .reduce((earlier, later) -> later);
  }

  private Stream<String> bodies(String typeId) {
    return framework.pathway(typeId).stream()
        .flatMap(
            type ->
                Stream.concat(
                    type.isMatter() ? type.referral().by().stream() : Stream.<Owner>empty(),
                    type.steps().stream().map(Step::owner)))
        .flatMap(AnsweringGroups::bodyOf);
  }

  static Stream<String> bodyOf(Owner owner) {
    if (owner instanceof Owner.ChairOf chair) {
      return Stream.of(chair.body());
    }
    return owner instanceof Owner.OfBody group ? Stream.of(group.body()) : Stream.empty();
  }
}
