package org.candour.application.common.command;

import java.util.List;
import java.util.Set;
import org.candour.domain.storage.Stored;

/** A command that erases personal data. */
public sealed interface ErasureCommand extends Command {
  /**
   * Irreversibly erases personal values, each identified by entry and field.
   *
   * <p>It is addressed to the owner of the journal: a case, a body (through one of its meetings or
   * duties) or the partnership's people.
   */
  @Stored("Erase")
  @CommandLabel("Permanently erase an answer")
  record Erase(List<Answer> values, String reason)
      implements ErasureCommand, CaseCommand, MeetingCommand, PeopleCommand {
    /** Identifies one answer in an entry. */
    @Stored
    public record Answer(long place, String field) {}

    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }

  /**
   * Erase stored items, including drafts and answers that the caller cannot read.
   *
   * @param items ids from the list of what is stored
   */
  @Stored("EraseItems")
  @CommandLabel("Erase stored data")
  record EraseItems(Set<String> items, String reason) implements ErasureCommand {}
}
