package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A change to a partnership's imported history. */
public sealed interface HistoryCommand extends Command {
  /** Saves the rows that the preview of a file takes. */
  @Stored("ImportHistory")
  @CommandLabel("Import history")
  record ImportHistory(int rows) implements HistoryCommand {}

  /** Makes open imported actions ordinary actions. */
  @Stored("TrackImportedActions")
  @CommandLabel("Give imported actions to their owners")
  record TrackImportedActions(List<Selected> actions) implements HistoryCommand {
    public TrackImportedActions {
      actions = List.copyOf(actions);
    }

    /** An imported action, with any owner or due date to use in place of the imported one. */
    @Stored
    public record Selected(String item, Optional<String> agency, Optional<LocalDate> due) {
      public Selected(String item) {
        this(item, Optional.empty(), Optional.empty());
      }
    }
  }

  /**
   * Deletes a past review, or one of its items.
   *
   * @param item the id of a finding, recommendation or action; empty for the whole review
   * @param keepFigures whether to dispose of a whole review, which erases only its words
   */
  @Stored("RemoveHistory")
  @CommandLabel("Remove imported history")
  record RemoveHistory(String review, Optional<String> item, String reason, boolean keepFigures)
      implements HistoryCommand {

    /** Creates a command that also takes it out of the figures. */
    public RemoveHistory(String review, Optional<String> item, String reason) {
      this(review, item, reason, false);
    }
  }

  /**
   * Deletes every past review.
   *
   * @param reviews how many there are, as a confirmation
   */
  @Stored("RemoveAllHistory")
  @CommandLabel("Remove all imported history")
  record RemoveAllHistory(int reviews, String reason) implements HistoryCommand {}
}
