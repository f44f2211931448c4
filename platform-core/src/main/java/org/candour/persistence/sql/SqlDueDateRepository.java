package org.candour.persistence.sql;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.DueDateRepository;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.DueRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.SqlTimestamps;

public record SqlDueDateRepository(Sql sql) implements DueDateRepository {
  private static final String COLUMNS =
      "due (partnership, subject, line, review, rule, step, owes, rung, occurrence, due_at, state)";

  private static final String UPSERT_CLAUSE =
      " on duplicate key update review = values(review), rule = values(rule), step = values(step),"
          + " owes = values(owes), rung = values(rung), occurrence = values(occurrence),"
          + " due_at = values(due_at), state = values(state)";

  /** A row with its line number, which serves only to distinguish a subject's rows. */
  private record Line(int number, DueRow row) {}

  @Override
  public void replace(PartnershipId partnership, String subject, List<DueRow> wanted) {
    List<DueRow> missing = new ArrayList<>(wanted);
    Deque<Integer> spare = new ArrayDeque<>();
    int last = 0;
    for (Line line : lines(partnership, List.of(subject), "line")) {
      last = line.number();
      if (!missing.remove(line.row())) {
        spare.add(line.number());
      }
    }
    List<List<Object>> written = new ArrayList<>();
    for (DueRow row : missing) {
      written.add(columns(partnership, subject, spare.isEmpty() ? ++last : spare.remove(), row));
    }
    sql.insert(COLUMNS, written, UPSERT_CLAUSE);
    if (!spare.isEmpty()) {
      sql.update(
          "delete from due where partnership = ? and subject = ? and line in ("
              + Sql.placeholders(spare)
              + ")",
          partnership,
          subject,
          spare);
    }
  }

  /** Inserts the rows of a new case. */
  void add(PartnershipId partnership, String subject, List<DueRow> rows) {
    List<List<Object>> written = new ArrayList<>();
    rows.forEach(row -> written.add(columns(partnership, subject, written.size() + 1, row)));
    sql.insert(COLUMNS, written);
  }

  static List<Object> columns(PartnershipId partnership, String subject, int line, DueRow row) {
    return List.of(
        partnership.value(),
        subject,
        line,
        row.review().orElse(""),
        row.rule(),
        row.step(),
        row.responsibleParty(),
        row.reminderLevel(),
        row.occurrence(),
        SqlTimestamps.forStorage(row.dueAt()),
        row.state());
  }

  private List<Line> lines(PartnershipId partnership, List<String> subjects, String order) {
    return sql.query(
        "select line, review, rule, step, owes, rung, occurrence, due_at, state from due force index (primary)"
            + " where partnership = ? and subject in ("
            + Sql.placeholders(subjects)
            + ") order by "
            + order,
        row -> new Line(row.getInt(1), DueQuery.dueRow(row)),
        List.of(partnership, subjects));
  }

  @Override
  public List<DueRow> of(PartnershipId partnership, String subject) {
    return lines(partnership, List.of(subject), "due_at, line").stream().map(Line::row).toList();
  }

  @Override
  public List<DueRow> ofBodies(PartnershipId partnership, List<String> subjects) {
    return lines(partnership, subjects, "due_at, subject, line").stream().map(Line::row).toList();
  }

  @Override
  public List<String> cases(PartnershipId partnership, int maximum) {
    return sql.strings(
        "select id from review_case where partnership = ? and next_due_at is not null limit ?",
        List.of(partnership, maximum));
  }

  @Override
  public long count(PartnershipId partnership, AccessScope scope, DueFilter filter) {
    return new DueQuery(partnership, scope, filter).count(sql);
  }

  @Override
  public long countUpTo(
      PartnershipId partnership, AccessScope scope, DueFilter filter, long maximum) {
    return new DueQuery(partnership, scope, filter).countUpTo(sql, maximum);
  }

  @Override
  public List<DueItem> next(
      PartnershipId partnership, AccessScope scope, DueFilter filter, long before, int maximum) {
    return new DueQuery(partnership, scope, filter).rows(sql, before, maximum);
  }

  @Override
  public Map<String, Instant> earliest(
      PartnershipId partnership, AccessScope scope, DueFilter filter, List<String> caseIds) {
    return caseIds.isEmpty()
        ? Map.of()
        : new DueQuery(partnership, scope, filter).earliest(sql, caseIds);
  }
}
