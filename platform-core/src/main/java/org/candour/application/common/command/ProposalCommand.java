package org.candour.application.common.command;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.ActionCommand.AgreeActions.Agreed;
import org.candour.domain.storage.Stored;

/** A command on the recommendations and actions that a case has yet to agree. */
public sealed interface ProposalCommand extends CaseCommand {
  /**
   * Proposes a recommendation, or changes one.
   *
   * @param changes the id of a proposal to reword, or of an adopted recommendation to supersede
   */
  @Stored("ProposeRecommendation")
  @CommandLabel("Propose a recommendation")
  record ProposeRecommendation(
      String review, Optional<String> changes, String text, Optional<String> how)
      implements ProposalCommand {}

  /**
   * Proposes actions, which start when the plan is agreed.
   *
   * @param recommendation the id of the recommendation, or of the proposal, that they address
   * @param recommends the text of a recommendation to propose with them
   */
  @Stored("ProposeActions")
  @CommandLabel("Propose actions")
  record ProposeActions(
      String review,
      Optional<String> recommendation,
      Optional<String> recommends,
      List<Agreed> actions,
      Optional<String> how)
      implements ProposalCommand {
    public ProposeActions {
      actions = List.copyOf(actions);
    }
  }

  /** Replaces a proposed action. */
  @Stored("ChangeProposedAction")
  @CommandLabel("Change a proposed action")
  record ChangeProposedAction(String proposal, Optional<String> recommendation, Agreed action)
      implements ProposalCommand {}

  /** Removes a proposal. */
  @Stored("RemoveProposal")
  @CommandLabel("Remove a proposed recommendation or action")
  record RemoveProposal(String proposal) implements ProposalCommand {}

  /** Starts a proposed action at once, or adopts a recommendation that no step is left to adopt. */
  @Stored("AdoptProposal")
  @CommandLabel("Adopt a proposed recommendation or action")
  record AdoptProposal(String proposal) implements ProposalCommand {}
}
