package org.candour.api.cases;

import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ProposalCommand;

/** Parses the commands on proposed recommendations and actions. */
final class ProposalCommandParser {
  private ProposalCommandParser() {}

  static CaseCommand recommend(JsonRequest json) {
    return new ProposalCommand.ProposeRecommendation(
        json.text("review"),
        json.optionalText("changes"),
        json.narrative("recommends"),
        json.optionalNarrative("how"));
  }

  static CaseCommand proposeActions(JsonRequest json) {
    return new ProposalCommand.ProposeActions(
        json.text("review"),
        json.optionalText("recommendation"),
        json.optionalNarrative("recommends"),
        ActionCommandParser.actions(json),
        json.optionalNarrative("how"));
  }

  static CaseCommand changeAction(JsonRequest json) {
    return new ProposalCommand.ChangeProposedAction(
        json.text("proposal"),
        json.optionalText("recommendation"),
        ActionCommandParser.action(json));
  }
}
