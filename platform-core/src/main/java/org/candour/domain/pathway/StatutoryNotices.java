package org.candour.domain.pathway;

import java.util.List;

/**
 * The duties of a pathway that give notice of the incident itself, to the national Panel or under a
 * national rule. The law does not wait for a local procedure. Such a notice may therefore be dated
 * before the referral, and before any step that the policy puts ahead of it.
 */
public record StatutoryNotices(List<Step> steps) {
  public StatutoryNotices {
    steps = List.copyOf(steps);
  }

  public static StatutoryNotices of(ReviewType type) {
    return type.derivedFromSteps(
        StatutoryNotices.class,
        () ->
            new StatutoryNotices(
                type.steps().stream()
                    .filter(step -> isStatutory(step) && arisesFromIncident(type, step))
                    .toList()));
  }

  public boolean includes(String step) {
    return steps.stream().anyMatch(notice -> notice.id().equals(step));
  }

  /** Whether one rule sets the deadline of both, as when a policy describes a notice twice. */
  public static boolean shareDeadline(Step first, Step second) {
    for (TimeLimit limit : first.limits()) {
      for (TimeLimit other : second.limits()) {
        if (other.rule().id().equals(limit.rule().id())) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isStatutory(Step step) {
    return step.tellsNationalPanel()
        || (step instanceof Step.Obligation duty
            && !duty.recipients().isEmpty()
            && duty.rule().national());
  }

  /** A notice of a decision, or of other work in the review, cannot precede that work. */
  private static boolean arisesFromIncident(ReviewType type, Step step) {
    List<Step> earlier =
        type.steps().stream().filter(other -> type.precedes(other.id(), step.id())).toList();
    List<DeadlineAnchor> anchors =
        step.limits().stream().flatMap(limit -> limit.shape().anchors().stream()).toList();
    boolean countsFromStart =
        anchors.stream()
            .anyMatch(
                anchor ->
                    anchor instanceof DeadlineAnchor.FactDate
                        || anchor instanceof DeadlineAnchor.Referral);
    return earlier.stream().allMatch(Step.Obligation.class::isInstance)
        && (countsFromStart || (earlier.isEmpty() && anchors.isEmpty()));
  }
}
