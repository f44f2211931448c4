package org.candour.persistence.sql;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseChangeRepository;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ChangedCases;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The JDBC repository for the case change feed. A change is numbered after its commit, when the
 * feed is read, so writers never block each other and no number appears before a lower one.
 */
public record SqlCaseChangeRepository(Sql sql) implements CaseChangeRepository {
  private static final int BATCH_SIZE = 500;

  /**
   * Assigns change numbers to a batch of changed cases. A case locked by a writer is skipped, since
   * that write marks it as changed again.
   */
  @Override
  public boolean assignNumbers(PartnershipId partnership) {
    List<String> waiting =
        sql.strings(
            "select id from review_case where partnership = ? and changed is null order by id"
                + " limit ? for update skip locked",
            List.of(partnership, BATCH_SIZE));
    if (waiting.isEmpty()) {
      return false;
    }
    // the counter row stays locked until commit, so numbers become visible in order
    sql.update(
        "insert into change_counter (partnership, last_given, began) values (?, ?, '')"
            + " on duplicate key update last_given = last_given + ?",
        partnership,
        waiting.size(),
        waiting.size());
    long last =
        sql.number(
            "select last_given from change_counter where partnership = ? for update",
            List.of(partnership));
    String ids = Sql.placeholders(waiting);
    sql.update(
        "update review_case set changed = ? + field(id, "
            + ids
            + ") where partnership = ? and id in ("
            + ids
            + ")",
        last - waiting.size(),
        waiting,
        partnership,
        waiting);
    return waiting.size() == BATCH_SIZE;
  }

  @Override
  public ChangedCases newest(PartnershipId partnership) {
    return sql.queryFirst(
            "select last_given, began from change_counter where partnership = ?",
            row -> new ChangedCases(List.of(), row.getLong(1), false, row.getString(2)),
            List.of(partnership))
        .orElse(new ChangedCases(List.of(), 0, false, ""));
  }

  private record Numbered(CaseRow row, long number) {}

  @Override
  public ChangedCases since(
      PartnershipId partnership, AccessScope scope, long number, int maximum) {
    ChangedCases newest = newest(partnership);
    List<Object> values = new ArrayList<>(List.of(partnership.value(), number));
    String open = new CaseAccessSql(partnership, scope).and("c.id", values);
    values.add(maximum + 1);
    List<Numbered> found =
        sql.query(
            "select c.* from review_case c where c.partnership = ? and c.changed > ? and not c.matter"
                + open
                + " order by c.changed limit ?",
            row -> new Numbered(SqlCaseRepository.row(row), row.getLong("changed")),
            values);
    boolean more = found.size() > maximum;
    List<Numbered> shown = more ? found.subList(0, maximum) : found;
    return new ChangedCases(
        shown.stream().map(Numbered::row).toList(),
        more ? shown.get(maximum - 1).number() : newest.upTo(),
        more,
        newest.began());
  }

  @Override
  public void restart(PartnershipId partnership, String began) {
    sql.update("update change_counter set began = ? where partnership = ?", began, partnership);
  }
}
