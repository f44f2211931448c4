package org.candour.application.cases;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.DecisionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;

/** Maps commands on decisions, endorsements and disagreements to events. */
final class DecisionEventMapper {
  private DecisionEventMapper() {}

  static JournalEvent eventFor(DecisionCommand command) {
    if (command instanceof DecisionCommand.Decide decide) {
      return new DecisionEvent.DecisionMade(
          decide.review(),
          decide.step(),
          decide.option(),
          decide.answers(),
          Optional.empty(),
          Optional.empty());
    }
    if (command instanceof DecisionCommand.Endorse endorse) {
      return new DecisionEvent.EndorsementGiven(
          endorse.review(), endorse.step(), endorse.outcome(), endorse.answers());
    }
    if (command instanceof DecisionCommand.RaiseDisagreement raiseDisagreement) {
      return new DecisionEvent.DisagreementRaised(
          raiseDisagreement.review(),
          raiseDisagreement.step(),
          Map.of("reason", new Value.Text(raiseDisagreement.reason())),
          Optional.empty());
    }
    if (command instanceof DecisionCommand.EscalateDisagreement escalateDisagreement) {
      return new DecisionEvent.DisagreementEscalated(
          escalateDisagreement.review(),
          escalateDisagreement.step(),
          escalateDisagreement.level(),
          Map.of("reason", new Value.Text(escalateDisagreement.reason())),
          Optional.empty());
    }
    if (command instanceof DecisionCommand.SettleDisagreement settleDisagreement) {
      return new DecisionEvent.DisagreementSettled(
          settleDisagreement.review(),
          settleDisagreement.step(),
          settleDisagreement.option(),
          settleDisagreement.answers(),
          Optional.empty(),
          Optional.empty());
    }
    if (command instanceof DecisionCommand.AgreeAsMember agree) {
      Map<String, Value> answers = new HashMap<>(agree.answers());
      agree.reason().ifPresent(reason -> answers.put("reason", new Value.Text(reason)));
      return new DecisionEvent.MemberAgreed(
          agree.review(), agree.step(), agree.act(), agree.to(), agree.until(), answers);
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }
}
