package org.candour.engine.assessment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepBranches;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus.State;

/**
 * Finds the options that an endorser has ruled out, or that lead to a task that nobody could do.
 */
record RuledOutOptions(ReviewStatus review) {

  List<Reason> against(Step decision, String option) {
    return review.steps().stream()
        .filter(answer -> answer.state() == State.RETURNED)
        .filter(
            answer ->
                answer.step() instanceof Step.Endorsement endorsement
                    && endorsement.of().equals(decision.id()))
        .filter(answer -> given(answer).filter(o -> o.rulesOut().contains(option)).isPresent())
        .map(answer -> reason(decision, answer))
        .toList();
  }

  /** Says so if an option starts a type of review that could not be opened in this case. */
  List<Reason> startingExcluded(Step decision, String option, Framework framework, Facts facts) {
    return review.type().steps().stream()
        .filter(step -> step.guard().onlyWhen().isEmpty())
        .filter(step -> excludedType(step, framework, facts).isPresent())
        .filter(
            step ->
                StepBranches.in(review.type())
                    .of(step.id())
                    .getOrDefault(decision.id(), Set.of())
                    .contains(option))
        .filter(step -> !isAvoidable(step, decision, framework, facts))
        .flatMap(step -> excludedType(step, framework, facts).stream())
        .map(
            next ->
                Reason.of(
                        next.rule(),
                        "option",
                        "This outcome starts “%s”, which is not for this case, because %s."
                            .formatted(
                                next.name(), next.onlyWhen().orElseThrow().evaluate(facts).why()))
                    .withRemedy("Select a different option, or check the case details."))
        .toList();
  }

  /** Whether a later decision has an outcome that can be chosen, and goes on without a task. */
  private boolean isAvoidable(Step task, Step decision, Framework framework, Facts facts) {
    ReviewType type = review.type();
    Map<String, Set<String>> branches = StepBranches.in(type).of(task.id());
    return type.steps().stream()
        .filter(later -> later instanceof Step.Decision && branches.containsKey(later.id()))
        .filter(later -> type.precedes(decision.id(), later.id()))
        .filter(later -> !type.precedes(later.id(), decision.id()))
        .anyMatch(
            later ->
                StepGraph.outcomeIds(later).stream()
                    .filter(id -> !branches.getOrDefault(later.id(), Set.of()).contains(id))
                    .filter(id -> !later.goesBack(id))
                    .anyMatch(id -> startingExcluded(later, id, framework, facts).isEmpty()));
  }

  private static Optional<ReviewType> excludedType(Step step, Framework framework, Facts facts) {
    return step.opens()
        .map(framework.reviews()::get)
        .filter(next -> next.rule().level() == Enforcement.REFUSE && next.excludes(facts));
  }

  private static Optional<EndorsementOutcome> given(StepStatus answer) {
    return answer.outcome().flatMap(((Step.Endorsement) answer.step())::outcome);
  }

  private static Reason reason(Step decision, StepStatus answer) {
    return Reason.of(
            answer.step().rule(),
            "option",
            "“"
                + decision.name()
                + "” cannot have this outcome again after the response “"
                + answer.outcomeLabel().orElse("")
                + "” ("
                + answer.step().name()
                + ").")
        .withRemedy("Select a different option.");
  }
}
