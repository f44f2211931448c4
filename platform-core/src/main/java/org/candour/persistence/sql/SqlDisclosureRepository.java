package org.candour.persistence.sql;

import java.util.List;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.tenancy.PartnershipId;

/** The SQL implementation of {@link DisclosureRepository}. */
public record SqlDisclosureRepository(Sql sql) implements DisclosureRepository {
  @Override
  public List<CaseRow> everyRecord(PartnershipId partnership) {
    return sql.query(
        "select * from review_case where partnership = ? order by id",
        SqlCaseRepository::row,
        List.of(partnership.value()));
  }

  @Override
  public void add(PartnershipId partnership, DisclosureRepository.Task task) {
    remove(partnership, task);
    sql.update(
        "insert into disclosure_task (partnership, subject, place, case_id, body, person) values (?, ?, ?, ?, ?, ?)",
        partnership.value(),
        task.subject(),
        task.sequence(),
        task.caseId(),
        task.body(),
        task.person());
  }

  @Override
  public void remove(PartnershipId partnership, DisclosureRepository.Task task) {
    sql.update(
        "delete from disclosure_task where partnership = ? and subject = ? and place = ? and case_id = ?",
        partnership.value(),
        task.subject(),
        task.sequence(),
        task.caseId());
  }

  @Override
  public List<DisclosureRepository.Task> tasks(PartnershipId partnership) {
    return sql.query(
        "select * from disclosure_task where partnership = ? order by subject, place, case_id",
        row ->
            new DisclosureRepository.Task(
                row.getString("subject"),
                row.getLong("place"),
                row.getString("case_id"),
                row.getString("body"),
                row.getString("person")),
        List.of(partnership.value()));
  }
}
