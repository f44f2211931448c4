package org.candour.application.common.command;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on a body's ordinary business. */
public sealed interface BusinessCommand extends Command {

  /**
   * Adds an item to a meeting, or raises one for the body's next meeting.
   *
   * @param reference the case or matter that it is about
   */
  @Stored("AddItem")
  @CommandLabel("Add an item to an agenda")
  record AddItem(
      String title,
      String summary,
      Optional<String> business,
      boolean inPublic,
      String exemption,
      Optional<String> reference)
      implements BusinessCommand {}

  @Stored("ChangeItem")
  @CommandLabel("Change an agenda item")
  record ChangeItem(
      String item,
      String title,
      String summary,
      Optional<String> business,
      boolean inPublic,
      String exemption)
      implements BusinessCommand {}

  /** Notes, defers or removes an item, or refers it {@code to} another body. */
  @Stored("CloseItem")
  @CommandLabel("Record the outcome of an agenda item")
  record CloseItem(String item, ItemOutcome outcome, Optional<String> to, String note)
      implements BusinessCommand {}

  /**
   * Records a motion and its votes.
   *
   * @param carried the result that the chair declared; needed only if there is no voting rule
   */
  @Stored("PutMotion")
  @CommandLabel("Record a motion")
  record PutMotion(String item, String wording, List<Vote> votes, Optional<Boolean> carried)
      implements BusinessCommand {

    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  @Stored("DeclareItemInterest")
  @CommandLabel("Declare an interest in an item of business")
  record DeclareItemInterest(String item, PersonId person) implements BusinessCommand {}

  /** Sets the link for watching a public meeting. An empty link removes it. */
  @Stored("SetStream")
  @CommandLabel("Set a meeting’s stream link")
  record SetStream(String link) implements BusinessCommand {}

  @Stored("RecordQuestion")
  @CommandLabel("Record a question from the public")
  record RecordQuestion(String asker, String question) implements BusinessCommand {}

  @Stored("AnswerQuestion")
  @CommandLabel("Answer a question from the public")
  record AnswerQuestion(@Stored("place") long sequence, String response)
      implements BusinessCommand {}

  /** Withdraws an outcome, motion, paper or question that was recorded by mistake. */
  @Stored("WithdrawBusinessEntry")
  @CommandLabel("Withdraw an entry about a meeting’s business")
  record WithdrawBusinessEntry(@Stored("place") long sequence) implements BusinessCommand {}

  /** Publishes the current public part of a meeting, or unpublishes it. */
  @Stored("PublishMeeting")
  @CommandLabel("Publish a meeting or take it down")
  record PublishMeeting(boolean published) implements BusinessCommand {

    @Override
    public boolean requiresVersionCheck() {
      return published;
    }
  }

  /** Records actions from an item in the matter of the body's year. */
  @Stored("AgreeItemActions")
  @CommandLabel("Record actions from an agenda item")
  record AgreeItemActions(String item, List<ActionCommand.AgreeActions.Agreed> actions)
      implements BusinessCommand {}

  /**
   * Sends the public part of a meeting to a second person, who publishes it.
   *
   * @param reason why what the search found can be published
   */
  @Stored("SubmitMeeting")
  @CommandLabel("Send a public meeting for confirmation")
  record SubmitMeeting(Optional<PersonId> checker, String reason, boolean lookedAtUnchecked)
      implements BusinessCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }
}
