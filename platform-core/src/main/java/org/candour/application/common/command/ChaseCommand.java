package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command by which the business unit chases tasks that others owe, in any number of cases. */
public sealed interface ChaseCommand extends Command {
  /** Returns the ids that the tasks have on Waiting for others. */
  List<String> tasks();

  /** Emails the tasks' owners. Without a mail server it only records that they were reminded. */
  @Stored("RemindOfTasks")
  @CommandLabel("Send a reminder")
  record RemindOfTasks(List<String> tasks, boolean mailServer) implements ChaseCommand {}

  /**
   * Records a call, as an entry for the business unit in the log of each task's case.
   *
   * @param with who it was with; empty for each task's contact
   * @param day the day of the call; empty for today
   * @param said what was said about each case, by its reference. Cases have different readers, so
   *     no words are copied from one to another
   * @param promised replaces any earlier promise, even if it is empty
   */
  @Stored("RecordCall")
  @CommandLabel("Record a call")
  record RecordCall(
      List<String> tasks,
      String with,
      Optional<LocalDate> day,
      Map<String, String> said,
      Optional<LocalDate> promised)
      implements ChaseCommand {
    /** Records a call that was made today. */
    public RecordCall(
        List<String> tasks, String with, Map<String, String> said, Optional<LocalDate> promised) {
      this(tasks, with, Optional.empty(), said, promised);
    }
  }
}
