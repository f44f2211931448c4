package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.Prohibitions;

/**
 * The steps and reviews that a case's disagreements block. A block applies while the disagreement
 * is open. If the escalation path says whose settlement lifts it, it applies until one of them has
 * settled it.
 */
public final class DisagreementBlocks {
  private final Facts facts;
  private final List<ActiveBlock> bars;

  public DisagreementBlocks(List<ReviewStatus> reviews, Facts facts) {
    this.facts = facts;
    this.bars = bars(reviews).toList();
  }

  /** An active block, with the disputed decision that causes it. */
  private record ActiveBlock(
      String review, StepStatus on, EscalationPosition at, EscalationPath.Block block) {}

  private Stream<ActiveBlock> bars(List<ReviewStatus> reviews) {
    return reviews.stream()
        .flatMap(
            review ->
                review.steps().stream()
                    .filter(step -> step.escalation().isPresent())
                    .flatMap(
                        step ->
                            step.escalation().stream()
                                .flatMap(position -> bars(review.review(), step, position))));
  }

  private Stream<ActiveBlock> bars(String review, StepStatus on, EscalationPosition position) {
    return position.path().blocks().stream()
        .filter(
            block -> on.state() == State.WITH_LADDER || !block.isLiftedBy(position.settles(facts)))
        .filter(block -> !isExempt(block))
        .map(block -> new ActiveBlock(review, on, position, block));
  }

  private boolean isExempt(EscalationPath.Block block) {
    return block.unless().map(c -> c.evaluate(facts).answer() == Answer.YES).orElse(false);
  }

  boolean isEmpty() {
    return bars.isEmpty();
  }

  /** Returns the reasons that block a step of a review, or one of its outcomes. */
  List<Reason> against(String review, StepStatus step, Optional<String> outcome) {
    return bars.stream()
        .filter(bar -> bar.review().equals(review))
        .filter(bar -> bar.block().moves().stream().anyMatch(m -> m.is(step.step().id(), outcome)))
        .map(bar -> reason(bar, "step", "“" + step.step().name() + "”"))
        .toList();
  }

  /**
   * Returns every reason why a step may not have this outcome, whether a disagreement or a
   * prohibition of the review.
   */
  public List<Reason> againstOutcome(
      Framework framework, ReviewStatus review, StepStatus step, String outcome) {
    Prohibitions forbidden = new Prohibitions(review.type(), facts);
    Optional<String> to = Optional.of(outcome);
    return Stream.of(
            against(review.review(), step, to),
            new RuledOutOptions(review).against(step.step(), outcome),
            new RuledOutOptions(review).startingExcluded(step.step(), outcome, framework, facts),
            forbidden.against(step.step(), to),
            forbidden.notKnown(step.step(), to))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the reasons that block opening a review of this type. */
  public List<Reason> against(String type, String name) {
    return bars.stream()
        .filter(bar -> bar.block().reviews().contains(type))
        .map(bar -> reason(bar, "type", "“" + name + "”"))
        .toList();
  }

  private Reason reason(ActiveBlock bar, String field, String subject) {
    boolean open = bar.on().state() == State.WITH_LADDER;
    String on = "“" + bar.on().step().name() + "”";
    String message =
        open
            ? subject + " cannot go ahead: there is an open disagreement on " + on + "."
            : subject
                + " cannot go ahead: the disagreement on "
                + on
                + " was settled by "
                + settlerName(bar)
                + ".";
    String settlers =
        bar.block().openedBy().stream().map(Owner::name).collect(Collectors.joining(" or "));
    return Reason.of(bar.block().rule(), field, message)
        .withRemedy(
            (settlers.isEmpty()
                    ? "Settle the disagreement first."
                    : "It can go ahead once the disagreement is settled by " + settlers + ".")
                + exemptionHint(bar.block()));
  }

  private String settlerName(ActiveBlock bar) {
    return bar.at()
        .settles(facts)
        .map(Owner::name)
        .orElse("a person or group that cannot allow it to go ahead");
  }

  private String exemptionHint(EscalationPath.Block block) {
    return block
        .unless()
        .map(c -> " It can still go ahead if you record the following: " + missing(c) + ".")
        .orElse("");
  }

  private String missing(Criterion criterion) {
    Finding finding = criterion.evaluate(facts);
    return String.join("; ", finding.because(finding.answer()));
  }
}
