package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.learning.FindingRow;
import org.candour.application.common.store.learning.LearningRepository;
import org.candour.domain.tenancy.PartnershipId;

/** The JDBC repository for the projections of findings, bulletins and learning events. */
public record SqlLearningRepository(Sql sql) implements LearningRepository {
  @Override
  public void replaceFindings(PartnershipId partnership, String caseId, List<FindingRow> rows) {
    new SqlBoardFiguresRepository(sql).invalidate(partnership);
    sql.update("delete from finding where partnership = ? and case_id = ?", partnership, caseId);
    sql.insert(
        "finding (partnership, case_id, id, review, recommendation, found_on, themes, good_practice, repeated, shared)",
        rows.stream()
            .map(
                row ->
                    List.of(
                        partnership,
                        caseId,
                        row.id(),
                        row.review(),
                        row.recommendation(),
                        row.foundOn(),
                        String.join(",", row.themes()),
                        row.goodPractice(),
                        row.repeated(),
                        row.shared()))
            .toList());
  }

  @Override
  public List<FindingRow> findings(PartnershipId partnership) {
    return sql.query(
        "select * from finding where partnership = ? order by found_on desc, case_id, id",
        row ->
            new FindingRow(
                row.getString("case_id"),
                row.getString("id"),
                row.getString("review"),
                row.getBoolean("recommendation"),
                row.getObject("found_on", LocalDate.class),
                themes(row),
                row.getBoolean("good_practice"),
                row.getBoolean("repeated"),
                row.getBoolean("shared")),
        List.of(partnership));
  }

  /** Reads a column of theme ids, which are separated by commas. */
  static List<String> themes(ResultSet row) throws SQLException {
    return Stream.of(row.getString("themes").split(",")).filter(id -> !id.isEmpty()).toList();
  }

  @Override
  public List<CaseRow> casesWithFindings(PartnershipId partnership, AccessScope scope) {
    String tenant = partnership.value();
    List<Object> values = new ArrayList<>(List.of(tenant, tenant, tenant));
    return sql.query(
        "select c.* from (select case_id, max(shared) as shared from (select case_id, shared from finding where partnership = ?"
            + " union all select case_id, false from case_action where partnership = ?) u group by case_id) f"
            + " join review_case c on c.id = f.case_id where c.partnership = ?"
            + new CaseAccessSql(partnership, scope).andOr("c.id", "f.shared", values)
            + " order by c.id desc",
        SqlCaseRepository::row,
        values);
  }

  @Override
  public void replaceRequests(PartnershipId partnership, String caseId, List<Request> requests) {
    sql.update(
        "delete from learning_request where partnership = ? and case_id = ?", partnership, caseId);
    sql.insert(
        "learning_request (partnership, item, agency, case_id, awaited)",
        requests.stream()
            .map(
                request ->
                    List.of(
                        partnership, request.item(), request.agency(), caseId, request.awaited()))
            .toList());
  }

  @Override
  public List<CaseRow> casesWithRequests(PartnershipId partnership) {
    return cases(partnership, "", List.of());
  }

  @Override
  public boolean hasShared(PartnershipId partnership) {
    return sql.queryOne(
        "select exists (select 1 from learning_request where partnership = ?)"
            + " or exists (select 1 from finding where partnership = ? and shared = true)",
        row -> row.getBoolean(1),
        List.of(partnership, partnership));
  }

  @Override
  public List<CaseRow> casesAwaiting(PartnershipId partnership, Set<String> agencies) {
    return agencies.isEmpty()
        ? List.of()
        : cases(
            partnership,
            " and awaited and agency in (" + Sql.placeholders(agencies) + ")",
            agencies);
  }

  @Override
  public Optional<CaseRow> caseOf(PartnershipId partnership, String item) {
    return cases(partnership, " and item = ?", List.of(item)).stream().findFirst();
  }

  private List<CaseRow> cases(
      PartnershipId partnership, String condition, Collection<String> arguments) {
    return sql.query(
        "select * from review_case where partnership = ? and id in (select case_id from learning_request where partnership = ?"
            + condition
            + ") order by id desc",
        SqlCaseRepository::row,
        List.of(partnership, partnership, arguments));
  }
}
