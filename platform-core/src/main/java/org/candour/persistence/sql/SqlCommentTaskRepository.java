package org.candour.persistence.sql;

import java.util.List;
import java.util.Set;
import org.candour.application.common.store.documents.CommentTaskRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** The JDBC repository for the projection of comment tasks. */
public record SqlCommentTaskRepository(Sql sql) implements CommentTaskRepository {
  @Override
  public void replace(PartnershipId partnership, String caseId, Set<PersonId> people) {
    sql.update(
        "delete from comment_task where partnership = ? and case_id = ?",
        partnership.value(),
        caseId);
    for (PersonId person : people) {
      sql.update(
          "insert into comment_task (partnership, case_id, person) values (?, ?, ?)",
          partnership.value(),
          caseId,
          person.value());
    }
  }

  @Override
  public List<String> casesOf(PartnershipId partnership, PersonId person) {
    return sql.query(
        "select case_id from comment_task where partnership = ? and person = ? order by case_id",
        row -> row.getString("case_id"),
        List.of(partnership.value(), person.value()));
  }
}
