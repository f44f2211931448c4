package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import org.candour.application.common.projection.ProgressProjector;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskOwner;
import org.candour.persistence.jpa.SqlTimestamps;
import org.jspecify.annotations.Nullable;

/** Maps the rows of {@code open_task} to and from their columns. */
final class TaskColumns {

  /** The columns after the key. */
  static final List<String> NAMES =
      List.of(
          "kind",
          "purpose",
          "owner_name",
          "name",
          "waiting_since",
          "available_from",
          "due_at",
          "target",
          "rule",
          "priority",
          "queued",
          "followers",
          "awaits_inputs",
          "paused",
          "needed_at",
          "needed_for",
          "national_date");

  private TaskColumns() {}

  static List<@Nullable Object> values(PartnershipId partnership, String caseId, Task task) {
    return Arrays.<@Nullable Object>asList(
        partnership.value(),
        caseId,
        task.review(),
        task.step(),
        task.owner().code(),
        broadKind(task.kind()),
        Sql.code(task.kind()),
        ProgressProjector.fit(task.owner().name()),
        ProgressProjector.fit(task.name()),
        task.timing().since(),
        task.timing().from().map(SqlTimestamps::forStorage).orElse(null),
        task.dueBefore().map(SqlTimestamps::forStorage).orElse(null),
        task.isTarget(),
        task.timing().due().map(Task.Due::rule).orElse(""),
        task.rank().position(),
        task.rank().queued(),
        task.rank().followers(),
        task.rank().awaitsInputs(),
        task.isPaused(),
        task.timing().need().map(Task.Need::before).map(SqlTimestamps::forStorage).orElse(null),
        task.timing().need().map(Task.Need::tasks).orElse(0),
        task.isNational());
  }

  /** The required column {@code kind} has only these four values. */
  private static String broadKind(Task.Kind kind) {
    return switch (kind) {
      case RETURN -> "return";
      case APPROVE -> "approval";
      case BOOK, DECIDE_AT_MEETING -> "meeting";
      default -> "other";
    };
  }

  private static Task.Kind kind(ResultSet row) throws SQLException {
    String purpose = row.getString("purpose");
    if (!purpose.isEmpty()) {
      return Sql.constant(Task.Kind.class, purpose);
    }
    return switch (row.getString("kind")) {
      case "return" -> Task.Kind.RETURN;
      case "approval" -> Task.Kind.APPROVE;
      case "meeting" -> Task.Kind.DECIDE_AT_MEETING;
      default -> Task.Kind.DO;
    };
  }

  static Task task(ResultSet row) throws SQLException {
    boolean target = row.getBoolean("target");
    String rule = row.getString("rule");
    boolean national = row.getBoolean("national_date");
    int heldUp = row.getInt("needed_for");
    return new Task(
        row.getString("review"),
        row.getString("step"),
        kind(row),
        new TaskOwner(row.getString("owes"), row.getString("owner_name")),
        row.getString("name"),
        new Task.Timing(
            row.getObject("waiting_since", LocalDate.class),
            SqlTimestamps.read(row, "available_from"),
            SqlTimestamps.read(row, "due_at")
                .map(before -> new Task.Due(before, target, rule))
                .map(due -> national ? due.asNational() : due),
            SqlTimestamps.read(row, "needed_at").map(before -> new Task.Need(before, heldUp))),
        new Task.Rank(
            row.getInt("priority"),
            row.getBoolean("queued"),
            row.getInt("followers"),
            row.getBoolean("awaits_inputs"),
            row.getBoolean("paused")));
  }
}
