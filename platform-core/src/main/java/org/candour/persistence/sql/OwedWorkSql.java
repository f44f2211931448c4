package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.tasks.UnheldWork;

/** Reads some owners' tasks, actions and replies about learning, in one statement. */
record OwedWorkSql(Sql sql, PartnershipId partnership, Optional<AccessScope> scope, int maximum) {
  /**
   * Returns the rows.
   *
   * @param current the condition that a task is current, with its parameters
   */
  List<TaskRepository.Owed> of(Set<String> owners, String current, List<Object> currentValues) {
    List<String> agencies =
        owners.stream().flatMap(code -> StepDeadline.agencyOf(code).stream()).toList();
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    values.addAll(owners);
    values.addAll(currentValues);
    List<String> parts = new ArrayList<>();
    parts.add(
        part(
            "'task' as source, r.owes as owner, r.owner_name, concat(r.review, '/', r.step, '/', r.owes) as item, r.kind = 'return' as is_return",
            "open_task r force index (open_task_current)",
            "r.subject",
            "r.owes in (" + Sql.placeholders(owners) + ") and " + current,
            values));
    if (!agencies.isEmpty()) {
      String ofAgencies = "r.agency in (" + Sql.placeholders(agencies) + ") and r.";
      values.add(partnership.value());
      values.addAll(agencies);
      parts.add(
          part(
              "'action', concat('agency:', r.agency), '', r.action, false",
              "case_action r force index (case_action_agency)",
              "r.case_id",
              ofAgencies + SqlActionRepository.OPEN,
              values));
      values.add(partnership.value());
      values.addAll(agencies);
      parts.add(
          part(
              "'learning', concat('agency:', r.agency), '', r.item, false",
              "learning_request r force index (learning_request_agency)",
              "r.case_id",
              ofAgencies + "awaited = true",
              values));
    }
    return sql.query(String.join(" union all ", parts), OwedWorkSql::row, values);
  }

  private String part(
      String columns, String table, String caseId, String condition, List<Object> values) {
    return "(select c.id as case_id, c.reference, "
        + columns
        + " from "
        + table
        + " straight_join review_case c force index (primary) on c.partnership = r.partnership and c.id = "
        + caseId
        + " where r.partnership = ? and "
        + condition
        + scope.map(to -> new CaseAccessSql(partnership, to).and(caseId, values)).orElse("")
        + " limit "
        + maximum
        + ")";
  }

  private static TaskRepository.Owed row(ResultSet row) throws SQLException {
    return new TaskRepository.Owed(
        row.getString("case_id"),
        row.getString("reference"),
        new TaskOwner(row.getString("owner"), row.getString("owner_name")),
        Sql.constant(UnheldWork.Source.class, row.getString("source")),
        row.getString("item"),
        row.getBoolean("is_return"));
  }
}
