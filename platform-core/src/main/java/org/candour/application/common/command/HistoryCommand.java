package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A change to a partnership's imported history. */
public sealed interface HistoryCommand extends Command {
  /** Saves the rows that the preview of a file takes. */
  @Stored("ImportHistory")
  @CommandLabel("Import history")
  record ImportHistory(int rows) implements HistoryCommand {}

  /**
   * Deletes a past review, or one of its items.
   *
   * @param item the id of a finding, recommendation or action; empty for the whole review
   */
  @Stored("RemoveHistory")
  @CommandLabel("Remove imported history")
  record RemoveHistory(String review, Optional<String> item, String reason)
      implements HistoryCommand {}

  /**
   * Deletes every past review.
   *
   * @param reviews how many there are, as a confirmation
   */
  @Stored("RemoveAllHistory")
  @CommandLabel("Remove all imported history")
  record RemoveAllHistory(int reviews, String reason) implements HistoryCommand {}
}
