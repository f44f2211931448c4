package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.rule.Enforcement;

/** Flags a decision to hold no review in a case that meets a mandatory criterion. */
public final class MandatoryCriteria {
  private MandatoryCriteria() {}

  /** Returns the step with that warning on each such option that has no condition of its own. */
  public static Step applyTo(Step step, List<WeightedCriterion> tests) {
    List<WeightedCriterion> mandatory =
        tests.stream()
            .filter(test -> test.strength() == WeightedCriterion.Strength.MANDATORY)
            .toList();
    if (mandatory.isEmpty() || !(step instanceof Step.Decision decision)) {
      return step;
    }
    return new Step.Decision(
        decision.id(),
        decision.name(),
        decision.rule(),
        decision.guard(),
        decision.limits(),
        decision.owner(),
        decision.questions(),
        decision.options().stream().map(option -> warned(option, mandatory)).toList(),
        decision.escalationPath(),
        decision.recommends(),
        decision.business(),
        decision.businessWhen(),
        decision.withoutMeeting(),
        decision.labels());
  }

  private static DecisionOption warned(DecisionOption option, List<WeightedCriterion> mandatory) {
    if (option.onlyWhen().isPresent() || !option.concepts().contains("no-further-action")) {
      return option;
    }
    Criterion noneMet =
        new Criterion.None(mandatory.stream().map(WeightedCriterion::criterion).toList());
    return new DecisionOption(
        option.id(),
        option.label(),
        Optional.of(noneMet),
        Optional.of(mandatory.get(0).rule().at(Enforcement.WARN)),
        option.concepts(),
        option.leadsTo(),
        option.effect());
  }
}
