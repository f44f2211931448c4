package org.candour.application.common.command;

import java.util.List;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.storage.Stored;

/** The business unit's decision about one of a case's protections. */
public sealed interface ProtectionCommand extends Command {
  ProtectionKey protection();

  /** Marks a protection, and the phrases that it now withholds, as checked. */
  @Stored("KeepProtection")
  @CommandLabel("Keep a protection")
  record KeepProtection(ProtectionKey protection) implements ProtectionCommand {}

  /**
   * Ends a protection.
   *
   * @param copies the references of the cases whose copies of it are to be lifted too
   */
  @Stored("LiftProtection")
  @CommandLabel("Lift a protection")
  record LiftProtection(ProtectionKey protection, String reason, List<String> copies)
      implements ProtectionCommand {
    public LiftProtection {
      copies = List.copyOf(copies);
    }
  }

  /** Stops a protection from withholding or refusing one phrase. */
  @Stored("AllowPhrase")
  @CommandLabel("Allow words that a protection withholds")
  record AllowPhrase(ProtectionKey protection, String phrase, String reason)
      implements ProtectionCommand {}
}
