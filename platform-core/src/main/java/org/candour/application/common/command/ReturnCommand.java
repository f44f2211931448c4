package org.candour.application.common.command;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on one agency's return in one step of a review. */
public sealed interface ReturnCommand extends Command {
  String review();

  String step();

  String agency();

  /**
   * Saves answers in a draft return.
   *
   * @param answers the answers by question; blank text removes an answer
   * @param seen the version of each answer when it was read; absent if the question had no answer
   */
  @Stored("SaveReturn")
  @CommandLabel("Save a return")
  record SaveReturn(
      String review,
      String step,
      String agency,
      Map<String, Value> answers,
      Map<String, Integer> seen)
      implements ReturnCommand {}

  /**
   * Submits a return.
   *
   * @param answer the agency's response, if the framework lists the options
   * @param answers any further answers
   * @param seen the version of each saved answer when it was read
   */
  @Stored("SendReturn")
  @CommandLabel("Send a return")
  record SendReturn(
      String review,
      String step,
      String agency,
      Optional<String> answer,
      Map<String, Value> answers,
      Map<String, Integer> seen)
      implements ReturnCommand {}

  /**
   * Asks a manager in the agency to approve and submit a return.
   *
   * @param answer the agency's proposed response, if the framework lists the options
   * @param seen the version of each saved answer when it was read
   */
  @Stored("AskForWord")
  @CommandLabel("Ask a manager to approve a return")
  record RequestManagerApproval(
      String review,
      String step,
      String agency,
      PersonId manager,
      Optional<String> answer,
      Map<String, Integer> seen)
      implements ReturnCommand {}

  /** Hands a return back to its author with a reason. */
  @Stored("HandBackReturn")
  @CommandLabel("Send a return back for changes")
  record HandBackReturn(String review, String step, String agency, String reason)
      implements ReturnCommand {}

  /** Withdraws a return that the deciding body has not yet read. */
  @Stored("TakeBackReturn")
  @CommandLabel("Withdraw a return")
  record WithdrawReturn(String review, String step, String agency) implements ReturnCommand {}
}
