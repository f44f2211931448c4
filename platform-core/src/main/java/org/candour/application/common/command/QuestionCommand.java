package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.storage.Stored;

/** A command on the questions that are put to agencies about their returns. */
public sealed interface QuestionCommand extends Command {
  /** Puts the same question to each agency, which does not learn of the others. */
  @Stored("AskAgencyQuestion")
  @CommandLabel("Ask an agency a question")
  record AskQuestion(Set<String> agencies, String text, LocalDate dueOn)
      implements QuestionCommand {}

  /**
   * Asks agencies that have replied to search their records again, for the family as it is now.
   *
   * @param text takes the place of the standard wording
   * @param dueOn empty for the usual time to reply
   */
  @Stored("AskAgenciesToSearchAgain")
  @CommandLabel("Ask agencies to search again")
  record AskToSearchAgain(Set<String> agencies, Optional<String> text, Optional<LocalDate> dueOn)
      implements QuestionCommand {}

  /**
   * Replies to a question.
   *
   * @param uploads the tokens of the files that go with it
   * @param restricted whether the reply and its files are restricted
   * @param givenBy who gave it to the business unit; empty if the agency replies itself
   * @param holdsInformation the agency's Yes or No, if the question asks for one
   */
  @Stored("ReplyToAgencyQuestion")
  @CommandLabel("Reply to a question")
  record ReplyToQuestion(
      long question,
      String text,
      List<String> uploads,
      boolean restricted,
      Optional<String> givenBy,
      Optional<Boolean> holdsInformation)
      implements QuestionCommand {}

  /** Restricts a reply and its files, or lifts the restriction. */
  @Stored("RestrictAgencyReply")
  @CommandLabel("Restrict a reply")
  record RestrictReply(long question, boolean restricted) implements QuestionCommand {}

  /** Emails the agency a reminder. */
  @Stored("ChaseAgencyQuestion")
  @CommandLabel("Remind an agency of a question")
  record ChaseQuestion(long question) implements QuestionCommand {}

  /** Changes the date by which a reply is due. */
  @Stored("ChangeAgencyQuestionDate")
  @CommandLabel("Change a question’s date")
  record ChangeQuestionDate(long question, LocalDate dueOn) implements QuestionCommand {}

  /** Withdraws a question that has no reply. */
  @Stored("WithdrawAgencyQuestion")
  @CommandLabel("Withdraw a question")
  record WithdrawQuestion(long question) implements QuestionCommand {}
}
