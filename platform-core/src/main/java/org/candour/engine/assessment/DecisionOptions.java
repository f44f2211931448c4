package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;

/** Lists a decision's options, each with the reason, if any, why the case's facts rule it out. */
public record DecisionOptions(Facts facts) {

  public List<Offer.Choice> of(Step.Decision decision) {
    return decision.options().stream()
        .map(
            o ->
                new Offer.Choice(
                    o.id(),
                    o.label(),
                    unavailableReason(decision, o).stream().toList(),
                    Optional.empty()))
        .toList();
  }

  /**
   * Returns why an option cannot be chosen in this case. An option that depends on an unknown fact
   * is unavailable too.
   */
  public Optional<Reason> unavailableReason(Step.Decision decision, DecisionOption option) {
    return option
        .onlyWhen()
        .map(c -> c.evaluate(facts))
        .filter(f -> f.answer() != Answer.YES)
        .map(f -> unavailableReason(decision, option, f));
  }

  private static Reason unavailableReason(
      Step.Decision decision, DecisionOption option, Finding finding) {
    boolean no = finding.answer() == Answer.NO;
    String says =
        "“"
            + option.label()
            + "” cannot be chosen in this case"
            + (no ? ", because " : " while ")
            + finding.why()
            + ".";
    return Reason.of(option.rule().orElse(decision.rule()), "option", says)
        .withRemedy(
            no ? "Select a different option." : "Add this information to the case details.");
  }
}
