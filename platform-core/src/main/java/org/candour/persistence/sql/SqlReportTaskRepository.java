package org.candour.persistence.sql;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.reports.ReportTaskRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The JDBC repository for the projection of report tasks. */
public record SqlReportTaskRepository(Sql sql) implements ReportTaskRepository {

  @Override
  public void assign(
      PartnershipId partnership, String caseId, String review, Optional<PersonId> person) {
    sql.update(
        "delete from report_task where partnership = ? and case_id = ? and review = ?",
        partnership.value(),
        caseId,
        review);
    person.ifPresent(
        assignee ->
            sql.update(
                "insert into report_task (partnership, case_id, review, person) values (?, ?, ?, ?)",
                partnership.value(),
                caseId,
                review,
                assignee.value()));
  }

  @Override
  public List<ReportKey> assignedTo(PartnershipId partnership, PersonId person) {
    return sql.query(
        "select case_id, review from report_task where partnership = ? and person = ?"
            + " order by case_id, review",
        row -> new ReportKey(row.getString("case_id"), row.getString("review")),
        List.of(partnership.value(), person.value()));
  }
}
