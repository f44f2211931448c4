package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command in the round of comments on a draft. Text that is not given is empty. */
public sealed interface CommentCommand extends Command {
  String review();

  String document();

  /** Sends a version to the members of these bodies. */
  @Stored("CirculateDraft")
  @CommandLabel("Send a draft for comment")
  record CirculateDraft(
      String review,
      String document,
      int version,
      List<String> bodies,
      LocalDate closes,
      String message)
      implements CommentCommand {
    public CirculateDraft {
      bodies = bodies.stream().sorted().toList();
    }
  }

  /**
   * Comments on a version, or replies that there are no comments.
   *
   * @param agency the agency for which the business unit records it; empty for the caller's own
   */
  @Stored("CommentOnDraft")
  @CommandLabel("Comment on a draft")
  record CommentOnDraft(
      String review,
      String document,
      int version,
      Optional<String> agency,
      boolean nothing,
      String where,
      String text)
      implements CommentCommand {}

  /** Answers the comment with this sequence number. */
  @Stored("AnswerComment")
  @CommandLabel("Answer a comment on a draft")
  record AnswerComment(String review, String document, long comment, boolean accepted, String reply)
      implements CommentCommand {}

  /** Asks the business unit to send a version to these agencies, to check its facts. */
  @Stored("ProposeFactCheck")
  @CommandLabel("Ask for a draft to be sent to agencies")
  record ProposeFactCheck(
      String review,
      String document,
      int version,
      List<String> agencies,
      LocalDate closes,
      String message)
      implements CommentCommand {
    public ProposeFactCheck {
      agencies = agencies.stream().distinct().sorted().toList();
    }
  }

  /** Sends a version to these agencies, which also answers the author's proposal. */
  @Stored("SendFactCheck")
  @CommandLabel("Send a draft to agencies")
  record SendFactCheck(
      String review,
      String document,
      int version,
      List<String> agencies,
      LocalDate closes,
      String message)
      implements CommentCommand {
    public SendFactCheck {
      agencies = agencies.stream().distinct().sorted().toList();
    }
  }

  /** Declines the author's proposal. */
  @Stored("DeclineFactCheck")
  @CommandLabel("Decline to send a draft to agencies")
  record DeclineFactCheck(String review, String document, String reason)
      implements CommentCommand {}
}
