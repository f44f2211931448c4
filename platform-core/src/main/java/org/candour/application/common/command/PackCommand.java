package org.candour.application.common.command;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** A command on the packs of a meeting. */
public sealed interface PackCommand extends Command {
  /**
   * Sends the meeting's packs to its members.
   *
   * @param answers the answers to the questions of the tasks that sending completes
   */
  @Stored("SendPack")
  @CommandLabel("Send the pack for a meeting")
  record SendPack(Map<String, Value> answers) implements PackCommand {
    /**
     * Returns the key of an answer that holds for one case, in place of any answer for them all.
     */
    public static String keyFor(String question, String reference) {
      return question + "." + reference;
    }
  }
}
