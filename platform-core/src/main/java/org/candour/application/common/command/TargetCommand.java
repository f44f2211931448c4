package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command about the business unit's targets for a case's undated tasks. */
public sealed interface TargetCommand extends CaseCommand {
  /** Sets or removes these targets together, and leaves the others as they are. */
  @Stored("SetTargets")
  @CommandLabel("Set targets for tasks")
  record SetTargets(List<Target> targets) implements TargetCommand {
    public SetTargets {
      targets = List.copyOf(targets);
    }

    /**
     * The target of one step.
     *
     * @param on empty to remove it
     */
    @Stored
    public record Target(String review, String step, Optional<LocalDate> on) {}
  }
}
