package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.policy.casemigration.DryRunRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The JDBC repository for dry runs of a policy against open cases. */
public record SqlDryRunRepository(Sql sql) implements DryRunRepository {
  private static final String RUNNING = code(TrialRow.State.RUNNING);

  private static String code(TrialRow.State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public void begin(PartnershipId partnership, TrialRow trial) {
    sql.update(
        "delete from trial where partnership = ? and tried = ?",
        partnership.value(),
        trial.tried());
    sql.update(
        "insert into trial (partnership, tried, person, started_at, state, cases, done, last_case,"
            + " text_hash, policy, found) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        partnership.value(),
        trial.tried(),
        trial.person().value(),
        SqlTimestamps.forComparison(trial.startedAt()),
        code(trial.state()),
        trial.cases(),
        trial.done(),
        trial.lastCase(),
        trial.textHash().array(),
        trial.policy().array(),
        trial.found().array());
  }

  @Override
  public Optional<TrialRow> find(PartnershipId partnership, String tried) {
    return sql.queryFirst(
        "select * from trial where partnership = ? and tried = ?",
        SqlDryRunRepository::row,
        List.of(partnership.value(), tried));
  }

  @Override
  public List<TrialRow> running(PartnershipId partnership) {
    return sql.query(
        "select * from trial where partnership = ? and state = ? order by started_at",
        SqlDryRunRepository::row,
        List.of(partnership.value(), RUNNING));
  }

  private static TrialRow row(ResultSet row) throws SQLException {
    return new TrialRow(
        row.getString("tried"),
        new PersonId(row.getString("person")),
        SqlTimestamps.read(row, "started_at").orElseThrow(),
        TrialRow.State.valueOf(row.getString("state").toUpperCase(Locale.ROOT)),
        row.getInt("cases"),
        row.getInt("done"),
        row.getString("last_case"),
        ByteString.of(row.getBytes("text_hash")),
        ByteString.of(row.getBytes("policy")),
        ByteString.of(row.getBytes("found")));
  }

  @Override
  public boolean saveProgress(PartnershipId partnership, TrialRow now) {
    return sql.update(
            "update trial set state = ?, cases = ?, done = ?, last_case = ?, policy = ?, found = ?"
                + " where partnership = ? and tried = ? and state = ? and started_at = ?",
            code(now.state()),
            now.cases(),
            now.done(),
            now.lastCase(),
            now.policy().array(),
            now.found().array(),
            partnership.value(),
            now.tried(),
            RUNNING,
            SqlTimestamps.forComparison(now.startedAt()))
        > 0;
  }

  @Override
  public boolean stop(PartnershipId partnership, String tried) {
    return sql.update(
            "update trial set state = ?, policy = '' where partnership = ? and tried = ?"
                + " and state = ?",
            code(TrialRow.State.STOPPED),
            partnership.value(),
            tried,
            RUNNING)
        > 0;
  }
}
