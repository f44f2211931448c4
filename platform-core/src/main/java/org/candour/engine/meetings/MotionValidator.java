package org.candour.engine.meetings;

import org.candour.domain.journal.BusinessEvent.MotionPut;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.engine.validation.ValidationResult;

/** Validates a motion against the body's chair, quorum and voting rules. It may be lost. */
record MotionValidator(BusinessSitting sitting, ValidationResult result) {

  void validate(MotionPut motion) {
    result.addViolation(sitting.obstacles());
    if (sitting.quorum().verdict().allows()) {
      result.note(sitting.rules().quorumRule(), sitting.quorum().verdict().message());
    }
    sitting
        .chair()
        .chosen(sitting.sitting())
        .ifPresent(message -> result.note(sitting.rules().chairRule(), message));
    VoteVerdict verdict = sitting.count(motion.sitting().votes());
    verdict
        .refused()
        .forEach(
            reason ->
                result.addViolation(
                    sitting.rules().votingRule().map(reason::withRule).orElse(reason)));
    result.note(sitting.rules().votingRule(), verdict.message());
    if (verdict.state() == VoteVerdict.State.NOT_SET) {
      return;
    }
    // Otherwise a vote that was overlooked would lose the motion.
    if (!verdict.notVoted().isEmpty()) {
      result.addViolation(
          Reason.input(
              "votes",
              "Record a vote or an abstention for: " + Sentence.and(verdict.notVoted()) + "."));
    } else if (motion.carried() != (verdict.state() == VoteVerdict.State.CARRIED)) {
      result.addViolation(
          Reason.input("carried", "The votes give a different result. " + verdict.message()));
    }
  }
}
