package org.candour.domain.pathway;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.rule.Rule;

/**
 * One option of a decision.
 *
 * @param onlyWhen the condition for choosing it; the option is withheld when the result is no
 * @param rule the rule that withholds it
 * @param concepts its meaning in shared terms, so that partnerships can be compared despite local
 *     wording
 * @param effect its effect on the review
 */
public record DecisionOption(
    String id,
    String label,
    Optional<Criterion> onlyWhen,
    Optional<Rule> rule,
    Set<String> concepts,
    OutcomeEffect effect) {
  public DecisionOption {
    concepts = Set.copyOf(concepts);
  }

  /** Creates an option that neither reopens steps nor closes the review. */
  public DecisionOption(
      String id,
      String label,
      Optional<Criterion> onlyWhen,
      Optional<Rule> rule,
      Set<String> concepts) {
    this(id, label, onlyWhen, rule, concepts, OutcomeEffect.none());
  }
}
