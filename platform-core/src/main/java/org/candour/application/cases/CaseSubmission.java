package org.candour.application.cases;

import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.journal.JournalWriter;
import org.candour.domain.framework.Framework;
import org.candour.proof.ByteString;

/**
 * A command on a case that has yet to be parsed, because the case's framework defines the types of
 * its answers.
 *
 * @param parser is called only if the user has access to the case, and again if the command is
 *     retried
 * @param hasKey whether the options will have an idempotency key
 * @param wantsCase whether the user wants the updated case in return
 */
public record CaseSubmission(
    Function<Framework, Parsed> parser, boolean hasKey, boolean wantsCase) {
  Receipt receipt(CaseView view) {
    return wantsCase ? Receipt.of(view) : new Receipt(view.tag(), Optional.empty());
  }

  /** The command with its options. */
  public record Parsed(CaseCommand command, CommandOptions options) {}

  /**
   * The state of the case afterwards.
   *
   * @param view empty if the command succeeded and the case was not wanted
   */
  public record Receipt(String tag, Optional<CaseView> view) {
    static Receipt of(CaseView view) {
      return new Receipt(view.tag(), Optional.of(view));
    }

    static Receipt of(ByteString head) {
      return new Receipt(JournalWriter.tag(head).hex(), Optional.empty());
    }
  }
}
