package org.candour.persistence.sql;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.domain.tenancy.PartnershipId;

/** The JDBC repository for matters. */
public record SqlMatterRepository(Sql sql) implements MatterRepository {
  @Override
  public long nextNumber(PartnershipId partnership, String prefix, int year) {
    sql.update(
        "insert into reference_counter (partnership, for_year, last_given) values (?, ?, 0)"
            + " on duplicate key update last_given = last_given",
        partnership,
        year);
    // a locking read, so that it counts rows committed since this transaction began
    return 1
        + sql.number(
            "select count(*) + (select coalesce(sum(skipped), 0) from reference_gap"
                + " where partnership = ? and for_year = ?)"
                + " from review_case where partnership = ? and reference like ? lock in share mode",
            List.of(partnership, year, partnership, prefix + "-" + year + "-%"));
  }

  @Override
  public void mark(PartnershipId partnership, String id) {
    sql.update(
        "update review_case set matter = true where partnership = ? and id = ?", partnership, id);
  }

  @Override
  public List<CaseRow> accessibleTo(PartnershipId partnership, AccessScope scope) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String condition = new CaseAccessSql(partnership, scope).and("c.id", values);
    return sql.query(
        "select c.* from review_case c where c.partnership = ? and c.matter"
            + condition
            + " order by c.id desc",
        SqlCaseRepository::row,
        values);
  }

  @Override
  public List<CaseRow> all(PartnershipId partnership) {
    return sql.query(
        "select * from review_case where partnership = ? and matter = true",
        SqlCaseRepository::row,
        List.of(partnership));
  }

  @Override
  public List<CaseRow> ofType(PartnershipId partnership, String type) {
    return sql.query(
        "select * from review_case force index (review_case_kind) where partnership = ? and matter and kind = ? order by id",
        SqlCaseRepository::row,
        List.of(partnership, type));
  }
}
