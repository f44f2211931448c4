package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.tasks.Task;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The SQL implementation of {@link DisclosureRepository}. */
public record SqlDisclosureRepository(Sql sql) implements DisclosureRepository {
  @Override
  public List<CaseRow> everyRecord(PartnershipId partnership) {
    return sql.query(
        "select * from review_case where partnership = ? order by id",
        SqlCaseRepository::row,
        List.of(partnership));
  }

  @Override
  public List<CaseRow> withAnyMark(PartnershipId partnership, List<String> marks) {
    return sql
        .query(
            "select c.* from case_party q force index (case_party_party) straight_join review_case c"
                + " force index (primary) on c.partnership = q.partnership and c.id = q.case_id"
                + " where q.partnership = ? and q.party in ("
                + Sql.placeholders(marks)
                + ") order by q.party, q.case_id",
            SqlCaseRepository::row,
            List.of(partnership, marks))
        .stream()
        .distinct()
        .toList();
  }

  @Override
  public List<CaseRow> possiblyUnprotected(PartnershipId partnership) {
    return sql.query(
        "select * from review_case where partnership = ? and not (conflicts_tag <=> tag) order by id",
        SqlCaseRepository::row,
        List.of(partnership));
  }

  @Override
  public void markProtected(PartnershipId partnership, CaseRow row) {
    sql.update(
        "update review_case set conflicts_tag = ? where partnership = ? and id = ?",
        row.tag(),
        partnership,
        row.id());
  }

  @Override
  public void add(PartnershipId partnership, DisclosureRepository.Task task) {
    remove(partnership, task);
    sql.update(
        "insert into disclosure_task (partnership, subject, place, case_id, body, person) values (?, ?, ?, ?, ?, ?)",
        partnership,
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
        partnership,
        task.subject(),
        task.sequence(),
        task.caseId());
  }

  @Override
  public List<DisclosureRepository.Task> tasks(PartnershipId partnership) {
    return sql.query(
        "select * from disclosure_task where partnership = ? order by subject, place, case_id",
        SqlDisclosureRepository::task,
        List.of(partnership));
  }

  @Override
  public Map<String, ByteString> referralTags(PartnershipId partnership) {
    return sql.queryMap(
        "select reference, unhex(sha2(content, 256)) from public_referral"
            + " where partnership = ? and content is not null",
        row -> Map.entry(row.getString(1), ByteString.of(row.getBytes(2))),
        List.of(partnership));
  }

  @Override
  public List<ListedTask> sharedTasks(PartnershipId partnership) {
    return sql.query(
        "select t.*, e.recorded, r.reference from disclosure_task t"
            + " left join journal_entry e force index (primary) on e.partnership = t.partnership and e.subject = t.subject and e.place = t.place"
            + " left join public_referral r on r.partnership = t.partnership and r.reference = t.case_id"
            + " where t.partnership = ? and t.person = '' order by t.subject, t.place, t.case_id",
        row ->
            new ListedTask(
                task(row), SqlTimestamps.read(row, "recorded"), row.getString("reference") != null),
        List.of(partnership));
  }

  private static Task task(ResultSet row) throws SQLException {
    return new Task(
        row.getString("subject"),
        row.getLong("place"),
        row.getString("case_id"),
        row.getString("body"),
        row.getString("person"));
  }
}
