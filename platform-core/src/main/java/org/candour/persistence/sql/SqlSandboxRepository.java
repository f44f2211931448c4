package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.application.store.admin.SandboxPolicyRef;
import org.candour.application.store.admin.SandboxRepository;
import org.candour.application.store.admin.SandboxRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;

public record SqlSandboxRepository(Sql sql) implements SandboxRepository {

  @Override
  public void begin(
      PartnershipId sandbox, PartnershipId whose, int number, SandboxPolicyRef goesBy) {
    sql.update(
        "insert into sandbox (partnership, whose, number, ahead_seconds, version, draft, revision,"
            + " saved_at) values (?, ?, ?, 0, ?, ?, ?, ?)",
        sandbox.value(),
        whose.value(),
        number,
        goesBy.version(),
        goesBy.draft(),
        goesBy.revision(),
        goesBy.saved().map(SqlTimestamps::forStorage).orElse(null));
  }

  @Override
  public Optional<SandboxRow> newest(PartnershipId whose) {
    return queryOne("select * from sandbox where whose = ? order by number desc limit 1", whose);
  }

  @Override
  public Optional<SandboxRow> find(PartnershipId sandbox) {
    return queryOne("select * from sandbox where partnership = ?", sandbox);
  }

  private Optional<SandboxRow> queryOne(String query, PartnershipId partnership) {
    return sql.query(query, SqlSandboxRepository::row, List.of(partnership.value())).stream()
        .findFirst();
  }

  private static SandboxRow row(ResultSet row) throws SQLException {
    return new SandboxRow(
        new PartnershipId(row.getString("partnership")),
        new PartnershipId(row.getString("whose")),
        row.getInt("number"),
        new SandboxPolicyRef(
            row.getInt("version"),
            row.getString("draft"),
            row.getInt("revision"),
            Optional.ofNullable(row.getTimestamp("saved_at")).map(Timestamp::toInstant)),
        row.getBoolean("closed"));
  }

  @Override
  public boolean close(PartnershipId whose) {
    return sql.update(
            "update sandbox set closed = true where whose = ? and not closed", whose.value())
        > 0;
  }

  @Override
  public long clockOffsetSeconds(PartnershipId sandbox) {
    return sql
        .query(
            "select ahead_seconds from sandbox where partnership = ?",
            row -> row.getLong(1),
            List.of(sandbox.value()))
        .stream()
        .findFirst()
        .orElse(0L);
  }

  @Override
  public boolean advanceClock(PartnershipId sandbox, Duration by) {
    return !by.isNegative()
        && sql.update(
                "update sandbox set ahead_seconds = ahead_seconds + ? where partnership = ?",
                by.toSeconds(),
                sandbox.value())
            > 0;
  }

  @Override
  public Optional<PersonId> actingAs(PartnershipId sandbox, PersonId person) {
    return sql
        .query(
            "select plays from sandbox_part where partnership = ? and person = ?",
            row -> new PersonId(row.getString(1)),
            List.of(sandbox.value(), person.value()))
        .stream()
        .findFirst();
  }

  @Override
  public void actAs(PartnershipId sandbox, PersonId person, PersonId plays) {
    sql.update(
        "insert into sandbox_part (partnership, person, plays) values (?, ?, ?)"
            + " on duplicate key update plays = values(plays)",
        sandbox.value(),
        person.value(),
        plays.value());
  }
}
