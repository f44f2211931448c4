package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.storage.Stored;

/** A command on a decision, its endorsement or a disagreement over it. */
public sealed interface DecisionCommand extends CaseCommand {
  /** Makes a decision as a post holder. A body decides at its meeting instead. */
  @Stored("Decide")
  @CommandLabel("Record a decision")
  record Decide(String review, String step, String option, Map<String, Value> answers)
      implements DecisionCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  @Stored("Endorse")
  @CommandLabel("Respond to a decision")
  record Endorse(String review, String step, String outcome, Map<String, Value> answers)
      implements DecisionCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  @Stored("RaiseDisagreement")
  @CommandLabel("Record a disagreement")
  record RaiseDisagreement(String review, String step, String reason) implements DecisionCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  /** Escalates a disagreement to the given level. */
  @Stored("EscalateDisagreement")
  @CommandLabel("Escalate a disagreement")
  record EscalateDisagreement(String review, String step, @Stored("rung") int level, String reason)
      implements DecisionCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  @Stored("SettleDisagreement")
  @CommandLabel("Settle a disagreement")
  record SettleDisagreement(String review, String step, String option, Map<String, Value> answers)
      implements DecisionCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  /**
   * Records one member's agreement to a body's proposed act.
   *
   * @param to the outcome, the option, or the rule of the time limit to extend
   * @param reason the reason for an extension; empty for other acts
   * @param answers the answers that the body gives with the act
   */
  @Stored("Agree")
  @CommandLabel("Give agreement as a member of a group")
  record AgreeAsMember(
      String review,
      String step,
      MemberAgreed.Act act,
      String to,
      Optional<LocalDate> until,
      Optional<String> reason,
      Map<String, Value> answers)
      implements DecisionCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }
}
