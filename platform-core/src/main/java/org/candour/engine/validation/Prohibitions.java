package org.candour.engine.validation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.pathway.Prohibition;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;

/** Evaluates a review type's prohibitions against the facts of a case. */
public record Prohibitions(ReviewType type, Facts facts) {

  /** Returns every prohibition that applies, including those not tied to a step. */
  public List<Reason> all() {
    return type.prohibits().stream()
        .filter(prohibition -> answer(prohibition) == Answer.YES)
        .map(
            prohibition ->
                Reason.of(
                    prohibition.rule(),
                    prohibition.name() + ": this is not allowed in this review."))
        .toList();
  }

  /** Returns the reasons why a step, or one of its outcomes, is prohibited. */
  public List<Reason> against(Step step, Optional<String> outcome) {
    if (type.prohibits().isEmpty()) {
      return List.of();
    }
    return on(step, outcome)
        .filter(prohibition -> answer(prohibition) == Answer.YES)
        .map(
            prohibition ->
                Reason.of(
                        prohibition.rule(),
                        "step",
                        "“"
                            + step.name()
                            + "” is not allowed in this review: "
                            + prohibition.name()
                            + ".")
                    .withRemedy("If the case details are wrong, correct them first."))
        .toList();
  }

  /** Returns what must be known before a step, or one of its outcomes, is allowed. */
  public List<Reason> notKnown(Step step, Optional<String> outcome) {
    if (type.prohibits().isEmpty()) {
      return List.of();
    }
    return on(step, outcome)
        .filter(prohibition -> answer(prohibition) == Answer.NOT_KNOWN)
        .map(
            prohibition ->
                Reason.of(
                        prohibition.rule(),
                        "Whether “"
                            + step.name()
                            + "” is allowed depends on information that has not been recorded: "
                            + Sentence.withFullStop(because(prohibition)))
                    .withRemedy("Add this information to the case details."))
        .toList();
  }

  private Stream<Prohibition> on(Step step, Optional<String> outcome) {
    return type.prohibits().stream()
        .filter(
            prohibition ->
                prohibition.moves().stream().anyMatch(matcher -> matcher.is(step.id(), outcome)));
  }

  private Answer answer(Prohibition prohibition) {
    return prohibition.onlyWhen().map(c -> c.evaluate(facts).answer()).orElse(Answer.YES);
  }

  private String because(Prohibition prohibition) {
    Finding finding = prohibition.onlyWhen().orElseThrow().evaluate(facts);
    return String.join("; ", finding.because(Answer.NOT_KNOWN));
  }
}
