package org.candour.application.common.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.AgendaOrder;

/** A command on one agenda item. */
public sealed interface AgendaCommand extends MeetingCommand {
  @Stored("ListItem")
  @CommandLabel("Add a case to an agenda")
  record ListItem(String reference, String review, String step) implements AgendaCommand {}

  /** Moves an item of business or a case one place. */
  @Stored("MoveItem")
  @CommandLabel("Change the order of an agenda")
  record MoveItem(String item, AgendaOrder.Direction direction) implements AgendaCommand {}

  /** Takes a case off the agenda. For that case, this is the same as cancelling the meeting. */
  @Stored("RemoveItem")
  @CommandLabel("Take a case off an agenda")
  record RemoveItem(String item) implements AgendaCommand {}

  /** Records that a meeting that has started left a case for another meeting. */
  @Stored("DeferItem")
  @CommandLabel("Defer a case to another meeting")
  record DeferItem(String item) implements AgendaCommand {}

  /** Declares an interest in an item, which is also a conflict of interest in its case. */
  @Stored("DeclareInterest")
  @CommandLabel("Declare an interest in an agenda item")
  record DeclareInterest(String item, PersonId person) implements AgendaCommand {}

  /** Invites a person to one item. The invitation gives access to that item only. */
  @Stored("Invite")
  @CommandLabel("Invite a person to an agenda item")
  record InviteToItem(String item, PersonId person) implements AgendaCommand {}

  @Stored("EndInvitation")
  @CommandLabel("Withdraw an invitation to an agenda item")
  record EndInvitation(String item, PersonId person) implements AgendaCommand {}

  /**
   * Records the body's decision on an item. An empty list of votes means that no ballot was taken.
   */
  @Stored("DecideItem")
  @CommandLabel("Record a meeting’s decision")
  record DecideItem(
      String item,
      String option,
      Map<String, Value> answers,
      List<Vote> votes,
      Optional<Long> adopts)
      implements AgendaCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  /**
   * Records that the body cannot agree on an item, which starts the escalation path.
   *
   * @param option the outcome that was proposed
   * @param answers the answers given with the proposal, which need not be complete
   */
  @Stored("DisagreeOnItem")
  @CommandLabel("Record a disagreement at a meeting")
  record DisagreeOnItem(
      String item,
      String reason,
      List<Vote> votes,
      Optional<String> option,
      Map<String, Value> answers)
      implements AgendaCommand {
    public DisagreeOnItem {
      answers = answers == null ? Map.of() : answers;
    }

    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }
}
