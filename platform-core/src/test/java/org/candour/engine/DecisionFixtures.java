package org.candour.engine;

import static org.candour.engine.RuleFixtures.must;
import static org.candour.engine.RuleFixtures.no;
import static org.candour.engine.RuleFixtures.rule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.NoResponseRule;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.pathway.StepLabels;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.TimeWindow;

/**
 * Test fixture: the decisions of the fictional partnership's rapid review and their endorsements.
 */
public final class DecisionFixtures {
  private DecisionFixtures() {}

  static Step whatNext() {
    Rule window =
        rule("NS-H-06", "The panel meets 3 to 15 days on.", Enforcement.REFUSE_UNLESS_REASON);
    TimeWindow days = new TimeWindow(PathwayFixtures.elapsed(3), PathwayFixtures.elapsed(15));
    TimeLimitShape earliest =
        new TimeLimitShape.Earliest(
            List.of(
                new TimeLimitShape.Within(PathwayFixtures.elapsed(15), PathwayFixtures.REFERRAL),
                new TimeLimitShape.Within(PathwayFixtures.elapsed(16), PathwayFixtures.AWARE)));
    return new Step.Decision(
        "what-next",
        "What happens next",
        rule("NS-I-01", "The panel decides what happens next."),
        PathwayFixtures.after("returns"),
        List.of(
            new TimeLimit(
                window,
                new TimeLimitShape.Between(days, PathwayFixtures.REFERRAL),
                false,
                Optional.empty()),
            new TimeLimit(
                rule("NS-H-07", "The earlier of 15 days from referral and 16 from awareness."),
                earliest,
                false,
                Optional.empty())),
        PathwayFixtures.PANEL,
        List.of(must(PathwayFixtures.REASONS, rule("NS-I-02", "A decision gives its reasons."))),
        List.of(option("review"), exercise(), option("nothing")),
        Optional.of("up"),
        false);
  }

  public static DecisionOption option(String id) {
    return new DecisionOption(
        id,
        "“" + id + "”",
        Optional.empty(),
        Optional.empty(),
        Set.of(),
        Optional.empty(),
        OutcomeEffect.none());
  }

  static DecisionOption exercise() {
    Rule rule = rule("NS-I-03", "A learning exercise is for a child who lives.");
    return new DecisionOption(
        "exercise",
        "Learning exercise",
        Optional.of(no("died", "the child is alive")),
        Optional.of(rule),
        Set.of(),
        Optional.empty(),
        OutcomeEffect.none());
  }

  static Step scrutiny() {
    return scrutiny(NoResponseRule.WAITS);
  }

  static Step scrutiny(NoResponseRule silence) {
    return new Step.Endorsement(
        "scrutiny",
        "Scrutineer's answer",
        rule("NS-I-04", "The scrutineer agrees or challenges."),
        Guards.none(),
        List.of(
            PathwayFixtures.within(
                "NS-H-08",
                PathwayFixtures.elapsed(2),
                new DeadlineAnchor.StepMet("what-next", "the panel decided"))),
        new Owner.HolderOf("scrutineer", "the Independent Scrutineer"),
        List.of(),
        "what-next",
        List.of(
            outcome("agree", "Agrees", EndorsementOutcome.Effect.PASSES),
            outcome("challenge", "Challenges", EndorsementOutcome.Effect.RETURNS)),
        silence,
        Optional.empty(),
        false,
        StepLabels.NONE);
  }

  static Step national() {
    return new Step.Endorsement(
        "national",
        "National panel's reply",
        rule("NS-I-05", "The national panel replies."),
        Guards.of(Optional.empty(), List.of(new After("scrutiny", Set.of("agree")))),
        List.of(),
        new Owner.Outside("the national panel"),
        List.of(),
        "what-next",
        List.of(outcome("accepted", "Accepted", EndorsementOutcome.Effect.PASSES)),
        NoResponseRule.NOT_SET,
        Optional.empty(),
        false,
        StepLabels.NONE);
  }

  /** A decision that one post makes, in every case. */
  static Step method() {
    return new Step.Decision(
        "method",
        "Method of the review",
        rule("NS-I-06", "The chair of the panel chooses the method."),
        Guards.none(),
        List.of(),
        new Owner.ChairOf("panel", "the chair of the Review Panel"),
        List.of(),
        List.of(option("workshop"), option("interviews")),
        Optional.empty(),
        false);
  }

  static EndorsementOutcome outcome(String id, String label, EndorsementOutcome.Effect effect) {
    return new EndorsementOutcome(
        id, label, effect, OutcomeEffect.none(), Set.of(), Optional.empty(), false, false, false);
  }

  /** A decision that waits for nothing, has no deadline and is not escalated. */
  public static Step.Decision decision(
      String id, String name, Rule rule, Owner owner, String... options) {
    List<DecisionOption> all = Stream.of(options).map(DecisionFixtures::option).toList();
    return new Step.Decision(
        id, name, rule, Guards.none(), List.of(), owner, List.of(), all, Optional.empty(), false);
  }
}
