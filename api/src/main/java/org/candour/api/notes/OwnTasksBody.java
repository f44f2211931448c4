package org.candour.api.notes;

import java.time.LocalDate;
import java.util.List;
import org.candour.api.json.JsonBody;
import org.candour.casework.notes.OwnTask;

/** The caller's open private tasks across all cases. */
public record OwnTasksBody(List<TaskBody> tasks) implements JsonBody {
  public record TaskBody(String reference, String note, String text, LocalDate by) {
    static TaskBody of(OwnTask its) {
      return new TaskBody(
          its.reference(), its.note().id(), its.note().text(), its.note().by().orElseThrow());
    }
  }

  static OwnTasksBody of(List<OwnTask> tasks) {
    return new OwnTasksBody(tasks.stream().map(TaskBody::of).toList());
  }
}
