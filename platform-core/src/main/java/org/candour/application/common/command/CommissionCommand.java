package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.storage.Stored;

/** A command on the reviewer or the costs of one review. Amounts are in pence. */
public sealed interface CommissionCommand extends Command {
  String review();

  /**
   * Records a candidate.
   *
   * @param answer which of the appointing step's answers describes them, if it lists any
   * @param answers the answers to the step's criteria
   */
  @Stored("RecordCandidate")
  @CommandLabel("Record a candidate for reviewer")
  record RecordCandidate(
      String review,
      String name,
      Optional<String> address,
      long pence,
      Optional<String> notes,
      Optional<String> answer,
      Map<String, Value> answers)
      implements CommissionCommand {
    public RecordCandidate {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * Appoints a candidate, and invites them if they have no account.
   *
   * @param address their email address, if they were recorded without one
   * @param answers the answers to the appointing step's other questions
   * @param handOver whether an invitation link is returned to pass on, instead of being emailed
   */
  @Stored("AppointReviewer")
  @CommandLabel("Appoint a reviewer")
  record AppointReviewer(
      String review,
      long candidate,
      Optional<String> address,
      Optional<String> reason,
      Map<String, Value> answers,
      boolean handOver)
      implements CommissionCommand {
    public AppointReviewer {
      answers = Map.copyOf(answers);
    }
  }

  /** Gives access to a reviewer who was appointed before the review was added to the service. */
  @Stored("InviteReviewer")
  @CommandLabel("Invite a reviewer who was already appointed")
  record InviteReviewer(String review, String name, String address, boolean handOver)
      implements CommissionCommand {}

  /** Ends a reviewer's appointment at once. */
  @Stored("RemoveReviewer")
  @CommandLabel("End a reviewer’s appointment")
  record RemoveReviewer(String review, String appointment, String reason)
      implements CommissionCommand {}

  /** Records a budget, commitment, invoice or credit. */
  @Stored("RecordCost")
  @CommandLabel("Record a budget or cost")
  record RecordCost(
      String review,
      CommissionEvent.CostKind kind,
      long pence,
      Optional<Long> commitment,
      Optional<String> description)
      implements CommissionCommand {}

  /** Sends the reviewer a written request. */
  @Stored("AskReviewer")
  @CommandLabel("Send the reviewer a written request")
  record AskReviewer(String review, String text, @Stored("by") Optional<LocalDate> dueOn)
      implements CommissionCommand {}

  /** Replies to a written request. */
  @Stored("ReplyAsReviewer")
  @CommandLabel("Reply to a written request")
  record ReplyAsReviewer(String review, long request, String text) implements CommissionCommand {}
}
