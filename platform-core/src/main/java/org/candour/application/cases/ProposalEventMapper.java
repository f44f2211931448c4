package org.candour.application.cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.ActionCommand.AgreeActions.Agreed;
import org.candour.application.common.command.ProposalCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ProposalEvent.ActionProposed;
import org.candour.domain.journal.ProposalEvent.RecommendationProposed;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.PlanProposals;

/** Maps commands on proposed recommendations and actions to case events. */
record ProposalEventMapper(CommandContext context, PlanProposals proposals) {
  List<JournalEvent> eventsFor(ProposalCommand command) {
    if (command instanceof ProposalCommand.ProposeRecommendation propose) {
      return List.of(recommendation(propose));
    }
    if (command instanceof ProposalCommand.ProposeActions propose) {
      return actions(propose);
    }
    if (command instanceof ProposalCommand.ChangeProposedAction change) {
      return List.of(changed(change));
    }
    if (command instanceof ProposalCommand.RemoveProposal remove) {
      ProposalEvent proposal = pending(remove.proposal(), ProposalEvent.class);
      return List.of(new ProposalEvent.ProposalRemoved(proposal.proposal(), proposal.review()));
    }
    if (command instanceof ProposalCommand.AdoptProposal adopt) {
      return proposals.adoption(
          pending(adopt.proposal(), ProposalEvent.class)::equals, Optional.empty());
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  private JournalEvent recommendation(ProposalCommand.ProposeRecommendation propose) {
    Map<String, Value> answers = wording(propose.text(), propose.how());
    Optional<String> changes = propose.changes().map(proposals::adoptedId);
    if (changes.filter(id -> id.startsWith(ProposalEvent.ID_PREFIX)).isEmpty()) {
      return new RecommendationProposed(
          ProposalEvent.ID_PREFIX + proposals.nextNumber(), propose.review(), changes, answers);
    }
    RecommendationProposed earlier = pending(changes.get(), RecommendationProposed.class);
    return new RecommendationProposed(
        earlier.proposal(), earlier.review(), earlier.supersedes(), answers);
  }

  private List<JournalEvent> actions(ProposalCommand.ProposeActions propose) {
    List<JournalEvent> events = new ArrayList<>();
    long number = proposals.nextNumber();
    Optional<String> recommendation = propose.recommendation().map(proposals::currentId);
    if (propose.recommends().isPresent()) {
      String id = ProposalEvent.ID_PREFIX + number++;
      recommendation = Optional.of(id);
      events.add(
          new RecommendationProposed(
              id,
              propose.review(),
              Optional.empty(),
              wording(propose.recommends().get(), propose.how())));
    } else if (propose.how().isPresent()) {
      throw RollbackException.refused(Reason.input("recommends", "Enter the recommendation."));
    }
    for (Agreed action : propose.actions()) {
      events.add(
          action(ProposalEvent.ID_PREFIX + number++, propose.review(), recommendation, action));
    }
    if (events.isEmpty()) {
      throw RollbackException.refused(
          Reason.input("actions", "Enter a recommendation or an action."));
    }
    return events;
  }

  private JournalEvent changed(ProposalCommand.ChangeProposedAction change) {
    ActionProposed earlier = pending(change.proposal(), ActionProposed.class);
    return action(
        earlier.proposal(),
        earlier.review(),
        change.recommendation().map(proposals::currentId),
        change.action());
  }

  private ActionProposed action(
      String id, String review, Optional<String> recommendation, Agreed action) {
    action.person().ifPresent(context::requireKnownPerson);
    return new ActionProposed(
        id,
        review,
        recommendation,
        action.agency(),
        action.person(),
        action.dueOn(),
        ActionEventMapper.answersOf(action));
  }

  private static Map<String, Value> wording(String text, Optional<String> how) {
    Map<String, Value> answers = new HashMap<>(Map.of(Recommended.TEXT, new Value.Text(text)));
    how.ifPresent(given -> answers.put(Recommended.HOW, new Value.Text(given)));
    return answers;
  }

  private <E extends ProposalEvent> E pending(String id, Class<E> kind) {
    return proposals
        .find(id)
        .filter(kind::isInstance)
        .map(kind::cast)
        .orElseThrow(RollbackException.refusal(PlanProposals.gone()));
  }
}
