package org.candour.persistence.sql;

import static org.candour.persistence.sql.Sql.code;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.candour.application.policy.casemigration.DryRunRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The JDBC repository for dry runs of a policy against open cases. */
public record SqlDryRunRepository(Sql sql) implements DryRunRepository {
  private static final String RUNNING = code(TrialRow.State.RUNNING);

  @Override
  public void begin(PartnershipId partnership, TrialRow trial) {
    sql.update("delete from trial where partnership = ? and tried = ?", partnership, trial.tried());
    sql.update(
        "insert into trial (partnership, tried, person, started_at, state, cases, done, last_case,"
            + " text_hash, policy, found) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        partnership,
        trial.tried(),
        trial.person(),
        SqlTimestamps.forComparison(trial.startedAt()),
        code(trial.state()),
        trial.cases(),
        trial.done(),
        trial.lastCase(),
        trial.textHash(),
        trial.policy(),
        trial.found());
  }

  @Override
  public Optional<TrialRow> find(PartnershipId partnership, String tried) {
    return sql.queryFirst(
        "select * from trial where partnership = ? and tried = ?",
        SqlDryRunRepository::row,
        List.of(partnership, tried));
  }

  @Override
  public List<TrialRow> running(PartnershipId partnership) {
    return sql.query(
        "select * from trial where partnership = ? and state = ? order by started_at",
        SqlDryRunRepository::row,
        List.of(partnership, RUNNING));
  }

  private static TrialRow row(ResultSet row) throws SQLException {
    return new TrialRow(
        row.getString("tried"),
        new PersonId(row.getString("person")),
        SqlTimestamps.read(row, "started_at").orElseThrow(),
        Sql.constant(TrialRow.State.class, row.getString("state")),
        row.getInt("cases"),
        row.getInt("done"),
        row.getString("last_case"),
        ByteString.of(row.getBytes("text_hash")),
        ByteString.of(row.getBytes("policy")),
        ByteString.of(row.getBytes("found")));
  }

  @Override
  public boolean saveProgress(PartnershipId partnership, TrialRow now) {
    return sql.changes(
        "update trial set state = ?, cases = ?, done = ?, last_case = ?, policy = ?, found = ?"
            + " where partnership = ? and tried = ? and state = ? and started_at = ?",
        code(now.state()),
        now.cases(),
        now.done(),
        now.lastCase(),
        now.policy(),
        now.found(),
        partnership,
        now.tried(),
        RUNNING,
        SqlTimestamps.forComparison(now.startedAt()));
  }

  @Override
  public boolean stop(PartnershipId partnership, String tried) {
    return sql.changes(
        "update trial set state = ?, policy = '' where partnership = ? and tried = ?"
            + " and state = ?",
        code(TrialRow.State.STOPPED),
        partnership,
        tried,
        RUNNING);
  }
}
