package org.candour.engine.decisions;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Poll;
import org.candour.domain.quorum.vote.RecordedVotes;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates a body's decision against its meeting, chair, quorum and voting rule. A body settles or
 * escalates a disagreement in the same way.
 *
 * @param day the date of the decision
 * @param at the escalation position of the disagreement being settled or escalated; empty for an
 *     ordinary decision
 */
public record BodyDecisionValidator(
    Framework framework,
    Facts facts,
    LocalDate day,
    Step step,
    Owner.OfBody body,
    Optional<EscalationPosition> at,
    ValidationResult result) {

  public void validate(Optional<Sitting> sitting) {
    if (sitting.isEmpty()) {
      result.addViolation(
          Reason.of(
                  strictRule(),
                  "meeting",
                  at.isEmpty()
                      ? "“" + step.name() + "” is decided by " + body.name() + " at a meeting."
                      : disagreement() + " is settled at a meeting of " + body.name() + ".")
              .withRemedy(
                  at.isEmpty()
                      ? "Record the decision on the agenda item at a meeting of "
                          + body.name()
                          + "."
                      : "Put it on the agenda of a meeting of "
                          + body.name()
                          + " and record the outcome there."));
    } else {
      validateSitting(sitting.get(), true);
    }
  }

  /** Validates that the body may escalate an unsettled disagreement at this meeting. */
  public void validateEscalation(Sitting sitting) {
    validateSitting(sitting, false);
  }

  /**
   * Validates the meeting.
   *
   * @param mustCarry whether the body's vote must carry
   */
  private void validateSitting(Sitting sitting, boolean mustCarry) {
    if (!sitting.body().equals(body.body())) {
      result.addViolation(otherMeeting());
    }
    Constitution constitution = framework.bodies().get(body.body());
    if (constitution != null) {
      chair(constitution, sitting);
      result.addViolation(
          decision().flatMap(decision -> businessNotKnown(decision, strictRule(), facts)));
      quorum(constitution.on(business()), sitting);
      agreement(constitution.on(business()), sitting, mustCarry);
    }
  }

  private Optional<Step.Decision> decision() {
    return step instanceof Step.Decision decision ? Optional.of(decision) : Optional.empty();
  }

  private Optional<String> business() {
    return decision().flatMap(decision -> decision.businessIn(facts));
  }

  /** Quorum and voting depend on the kind of business, so it must be known. */
  public static Optional<Reason> businessNotKnown(Step.Decision step, Rule rule, Facts facts) {
    return step.whyBusinessUnknown(facts)
        .map(
            why ->
                Reason.of(
                        rule.at(Enforcement.REFUSE),
                        "meeting",
                        "The quorum and voting rules for “"
                            + step.name()
                            + "” cannot be worked out yet, because "
                            + why
                            + ".")
                    .withRemedy("Add this information to the case details."));
  }

  private Reason otherMeeting() {
    return Reason.of(
            strictRule(),
            "meeting",
            "This is not a meeting of "
                + body.name()
                + (at.isEmpty()
                    ? ", which decides “" + step.name() + "”."
                    : ", which must settle " + Sentence.uncapitalise(disagreement()) + "."))
        .withRemedy("Put it on the agenda of a meeting of " + body.name() + ".");
  }

  private String disagreement() {
    return "The disagreement on “" + step.name() + "”";
  }

  /** A body acts only at its meetings, whatever the enforcement level of the step's rule. */
  private Rule strictRule() {
    return at.map(escalationPosition -> escalationPosition.path().rule())
        .orElse(step.rule())
        .at(Enforcement.REFUSE);
  }

  private void chair(Constitution constitution, Sitting sitting) {
    ChairRules chair = ChairRules.of(constitution, sitting, facts, day, framework.register());
    result.addViolation(chair.against(sitting));
    chair.chosen(sitting).ifPresent(message -> result.note(constitution.chairRule(), message));
  }

  private void quorum(Constitution constitution, Sitting sitting) {
    QuorumRules.QuorumResult quorumResult = new QuorumRules(constitution).evaluate(sitting, facts);
    if (quorumResult.verdict().state() == QuorumVerdict.State.NOT_QUORATE) {
      result.addViolation(quorumResult.reason());
    } else {
      result.note(constitution.quorumRule(), quorumResult.verdict().message());
    }
  }

  private void agreement(Constitution constitution, Sitting sitting, boolean mustCarry) {
    VoteVerdict verdict =
        constitution
            .voting()
            .evaluate(
                new Poll(
                    constitution.body().seatsFor(facts),
                    sitting.present(),
                    sitting.votes(),
                    sitting.chair(),
                    business(),
                    facts));
    verdict
        .refused()
        .forEach(r -> result.addViolation(constitution.votingRule().map(r::withRule).orElse(r)));
    if (!mustCarry) {
      return;
    }
    String message =
        RecordedVotes.of(sitting.votes(), sitting.present(), constitution.voting())
            .restate(verdict.message());
    if (verdict.state() == VoteVerdict.State.DISAGREEMENT) {
      result.addViolation(noAgreement(constitution, message));
    } else if (verdict.state() == VoteVerdict.State.NOT_CARRIED) {
      result.addViolation(unsettled(constitution.votingRule(), verdict.message(), remedy(verdict)));
    } else {

      result.note(constitution.votingRule(), message);
    }
  }

  private Reason noAgreement(Constitution constitution, String message) {
    Optional<EscalationPath> path =
        decision().flatMap(Step.Decision::escalationPath).map(framework.escalationPaths()::get);
    return unsettled(
        path.map(EscalationPath::rule).or(constitution::votingRule),
        message,
        at.map(this::escalationRemedy)
            .orElse(
                path.isPresent()
                    ? "Record the disagreement so that it can be escalated."
                    : "An escalation route is not set in the policy. Record the decision"
                        + " when all members agree."));
  }

  private String escalationRemedy(EscalationPosition escalationPosition) {
    return escalationPosition.next(facts).isPresent()
        ? "Record that there is no agreement, so that it can be escalated to the next stage."
        : body.name()
            + " is the final stage of the escalation route. Record the decision when all"
            + " members agree.";
  }

  private static String remedy(VoteVerdict verdict) {
    List<String> open = verdict.notVoted();
    if (open.isEmpty() && verdict.cast().isEmpty()) {
      return "No voting member is recorded as present. Record attendance first.";
    }
    if (verdict.cast().stream().anyMatch(c -> c.ballot() == Ballot.ABSTAIN) && open.isEmpty()) {
      return "Record the option that was carried. If those who abstained do not agree, record"
          + " a disagreement.";
    }
    return open.isEmpty()
        ? "This option was not carried. Record the option that was, or put it to the vote again."
        : "Record a vote for every voting member.";
  }

  private static Reason unsettled(Optional<Rule> rule, String message, String remedy) {
    return new Reason(Reason.Kind.RULE, message, Optional.of(remedy), rule, Optional.of("votes"));
  }
}
