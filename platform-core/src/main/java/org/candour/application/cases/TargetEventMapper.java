package org.candour.application.cases;

import java.util.List;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TargetCommand;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.rule.Reason;

/** Turns a command to set targets into an event for each step. */
final class TargetEventMapper {
  private TargetEventMapper() {}

  static List<JournalEvent> eventsFor(TargetCommand.SetTargets command) {
    List<TargetCommand.SetTargets.Target> targets = command.targets();
    long steps =
        targets.stream().map(target -> List.of(target.review(), target.step())).distinct().count();
    if (steps == 0 || steps < targets.size()) {
      throw RollbackException.refused(
          Reason.input("targets", "Give at least one target, and only one for each task."));
    }
    return targets.stream()
        .<JournalEvent>map(
            target -> new TargetEvent.TargetSet(target.review(), target.step(), target.on()))
        .toList();
  }
}
