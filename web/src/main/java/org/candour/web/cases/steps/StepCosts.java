package org.candour.web.cases.steps;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.RecordFigure;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Step;
import org.candour.engine.commission.Commission;
import org.candour.engine.commission.Costs;

/** The quotes or the overspend that a step was opened by, for its form. */
final class StepCosts {
  private StepCosts() {}

  /** Returns one sentence for each; none for any other step, or if the user cannot see them. */
  static List<String> of(CaseView view, String review, Step step) {
    if (!step.concernsCosts()) {
      return List.of();
    }
    Commission commission = Commission.in(view.history(), review);
    if (step.dependsOn(RecordFigure.CANDIDATES)) {
      return commission.candidates().stream()
          .map(
              candidate ->
                  candidate.name() + " has quoted " + candidate.quote().displayText() + ".")
          .toList();
    }
    Costs costs = commission.costs();
    String total = "The total cost is " + new Value.Money(costs.total()).displayText();
    if (costs.overspend() > 0) {
      return List.of(
          total
              + ", which is "
              + new Value.Money(costs.overspend()).displayText()
              + " over budget.");
    }
    return costs.lines().isEmpty() ? List.of() : List.of(total + ".");
  }
}
