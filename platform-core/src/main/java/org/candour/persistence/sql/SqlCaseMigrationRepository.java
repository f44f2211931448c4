package org.candour.persistence.sql;

import static org.candour.persistence.sql.Sql.code;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.policy.casemigration.CaseMigrationRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;

/** The JDBC repository for migrations of cases to another policy version. */
public record SqlCaseMigrationRepository(Sql sql) implements CaseMigrationRepository {

  @Override
  public void begin(PartnershipId partnership, MigrationRow move, List<String> caseIds) {
    sql.update(
        "insert into move (partnership, id, framework, person, started_at) values (?, ?, ?, ?, ?)",
        partnership,
        move.id(),
        move.framework(),
        move.person(),
        SqlTimestamps.forComparison(move.startedAt()));
    sql.insert(
        "move_case (partnership, move_id, case_id, state, why)",
        caseIds.stream()
            .map(id -> List.of(partnership, move.id(), id, code(State.WAITING), ""))
            .toList());
  }

  @Override
  public Optional<MigrationRow> newest(PartnershipId partnership, int framework) {
    return sql.queryFirst(
        "select * from move where partnership = ? and framework = ? order by id desc limit 1",
        SqlCaseMigrationRepository::move,
        List.of(partnership, framework));
  }

  @Override
  public Optional<MigrationRow> oldestPending(PartnershipId partnership) {
    return sql.queryFirst(
        "select m.* from move_case c join move m on m.partnership = c.partnership"
            + " and m.id = c.move_id where c.partnership = ? and c.state = ?"
            + " order by c.move_id limit 1",
        SqlCaseMigrationRepository::move,
        List.of(partnership, code(State.WAITING)));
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
                row.getString(1),
                row.getString(2),
                Sql.constant(State.class, row.getString(3)),
                row.getString(4)),
        List.of(partnership, code(state), move, maximum));
  }

  @Override
  public Set<String> moved(PartnershipId partnership, int framework) {
    return Set.copyOf(
        sql.strings(
            "select distinct c.case_id from move_case c join move m on m.partnership ="
                + " c.partnership and m.id = c.move_id where c.partnership = ? and c.state = ?"
                + " and m.framework = ?",
            List.of(partnership, code(State.MOVED), framework)));
  }

  @Override
  public Map<State, Long> count(PartnershipId partnership, String move) {
    return sql.queryMap(
        "select state, count(*) from move_case where partnership = ? and move_id = ?"
            + " group by state",
        row -> Map.entry(Sql.constant(State.class, row.getString(1)), row.getLong(2)),
        List.of(partnership, move));
  }

  @Override
  public boolean recordResult(
      PartnershipId partnership, String move, String caseId, State state, String why) {
    return sql.changes(
        "update move_case set state = ?, why = ? where partnership = ? and move_id = ?"
            + " and case_id = ? and state = ?",
        code(state),
        why,
        partnership,
        move,
        caseId,
        code(State.WAITING));
  }

  @Override
  public int stop(PartnershipId partnership, String move) {
    return sql.update(
        "update move_case set state = ? where partnership = ? and move_id = ? and state = ?",
        code(State.STOPPED),
        partnership,
        move,
        code(State.WAITING));
  }
}
