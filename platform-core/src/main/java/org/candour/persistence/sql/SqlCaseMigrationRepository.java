package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.policy.casemigration.CaseMigrationRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;

/** The JDBC repository for migrations of cases to another policy version. */
public record SqlCaseMigrationRepository(Sql sql) implements CaseMigrationRepository {
  private static final int BATCH_SIZE = 500;

  private static String code(State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  private static State state(String code) {
    return State.valueOf(code.toUpperCase(Locale.ROOT));
  }

  @Override
  public void begin(PartnershipId partnership, MigrationRow move, List<String> caseIds) {
    sql.update(
        "insert into move (partnership, id, framework, person, started_at) values (?, ?, ?, ?, ?)",
        partnership.value(),
        move.id(),
        move.framework(),
        move.person().value(),
        SqlTimestamps.forComparison(move.startedAt()));
    for (int from = 0; from < caseIds.size(); from += BATCH_SIZE) {
      List<List<Object>> rows = new ArrayList<>();
      caseIds
          .subList(from, Math.min(caseIds.size(), from + BATCH_SIZE))
          .forEach(
              id -> rows.add(List.of(partnership.value(), move.id(), id, code(State.WAITING), "")));
      sql.insert("move_case (partnership, move_id, case_id, state, why)", rows, "");
    }
  }

  @Override
  public Optional<MigrationRow> newest(PartnershipId partnership, int framework) {
    return sql.queryFirst(
        "select * from move where partnership = ? and framework = ? order by id desc limit 1",
        SqlCaseMigrationRepository::move,
        List.of(partnership.value(), framework));
  }

  @Override
  public Optional<MigrationRow> oldestPending(PartnershipId partnership) {
    return sql.queryFirst(
        "select m.* from move_case c join move m on m.partnership = c.partnership"
            + " and m.id = c.move_id where c.partnership = ? and c.state = ?"
            + " order by c.move_id limit 1",
        SqlCaseMigrationRepository::move,
        List.of(partnership.value(), code(State.WAITING)));
  }

  private static MigrationRow move(ResultSet row) throws SQLException {
    return new MigrationRow(
        row.getString("id"),
        row.getInt("framework"),
        new PersonId(row.getString("person")),
        SqlTimestamps.read(row, "started_at").orElseThrow());
  }

  @Override
  public List<MigrationCaseRow> cases(
      PartnershipId partnership, String move, State state, int maximum) {
    return sql.query(
        "select m.case_id, c.reference, m.state, m.why from move_case m join review_case c"
            + " on c.partnership = m.partnership and c.id = m.case_id where m.partnership = ?"
            + " and m.state = ? and m.move_id = ? order by m.case_id limit ?",
        row ->
            new MigrationCaseRow(
                row.getString(1), row.getString(2), state(row.getString(3)), row.getString(4)),
        List.of(partnership.value(), code(state), move, maximum));
  }

  @Override
  public Set<String> moved(PartnershipId partnership, int framework) {
    return Set.copyOf(
        sql.query(
            "select distinct c.case_id from move_case c join move m on m.partnership ="
                + " c.partnership and m.id = c.move_id where c.partnership = ? and c.state = ?"
                + " and m.framework = ?",
            row -> row.getString(1),
            List.of(partnership.value(), code(State.MOVED), framework)));
  }

  @Override
  public Map<State, Long> count(PartnershipId partnership, String move) {
    Map<State, Long> counts = new EnumMap<>(State.class);
    sql.query(
            "select state, count(*) from move_case where partnership = ? and move_id = ?"
                + " group by state",
            row -> Map.entry(state(row.getString(1)), row.getLong(2)),
            List.of(partnership.value(), move))
        .forEach(count -> counts.put(count.getKey(), count.getValue()));
    return counts;
  }

  @Override
  public boolean recordResult(
      PartnershipId partnership, String move, String caseId, State state, String why) {
    return sql.update(
            "update move_case set state = ?, why = ? where partnership = ? and move_id = ?"
                + " and case_id = ? and state = ?",
            code(state),
            why,
            partnership.value(),
            move,
            caseId,
            code(State.WAITING))
        > 0;
  }

  @Override
  public int stop(PartnershipId partnership, String move) {
    return sql.update(
        "update move_case set state = ? where partnership = ? and move_id = ? and state = ?",
        code(State.STOPPED),
        partnership.value(),
        move,
        code(State.WAITING));
  }
}
