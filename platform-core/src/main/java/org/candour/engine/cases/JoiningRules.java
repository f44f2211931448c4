package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Journal;

/** Says who can add a referral to a case, and which duplicate cases can join another. */
public final class JoiningRules {
  public static final Reason ONLY_THE_UNIT_ADDS =
      Reason.authority("Only the business unit can add a referral to a case.");

  private JoiningRules() {}

  /** Returns why a duplicate's referral cannot be added to another case; empty if it can. */
  public static Optional<Reason> obstacle(Assessment assessment, CaseReferrals referrals) {
    Journal journal = referrals.journal();
    if (assessment.closure().isPresent() || RetentionStatus.ended(journal).isPresent()) {
      return refusal("has been closed", "If it was closed by mistake, reopen it first.");
    }
    if (assessment.matter().isPresent() || referrals.all().isEmpty()) {
      return refusal("has no referral", "Check the reference.");
    }
    String link = "Link the two cases instead, or close one as opened by mistake.";
    if (journal.active(DecisionEvent.DecisionMade.class).findAny().isPresent()) {
      return refusal("has a decision", link);
    }
    if (journal.active(ProgressEvent.StepDone.class).anyMatch(done -> done.agency().isPresent())) {
      return refusal("has a return from an agency", link);
    }
    return referrals.all().size() > 1 || assessment.standingReviews().size() > 1
        ? refusal("has more than one referral or review", link)
        : Optional.empty();
  }

  private static Optional<Reason> refusal(String state, String remedy) {
    return Optional.of(
        Reason.integrity(
                "duplicate",
                "The duplicate case " + state + ", so it cannot be added to another case.")
            .withRemedy(remedy));
  }
}
