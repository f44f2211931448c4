package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.auth.SessionRepository;
import org.candour.application.auth.SessionRow;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

public record SqlSessionRepository(Sql sql) implements SessionRepository {

  @Override
  public void begin(SessionRow session) {
    sql.update(
        "insert into sign_in_session (id, person, started_at, seen_at, ended_at, ticket)"
            + " values (?, ?, ?, ?, ?, ?)",
        session.id().array(),
        session.person().value(),
        SqlTimestamps.forStorage(session.startedAt()),
        SqlTimestamps.forStorage(session.seenAt()),
        session.endedAt().map(SqlTimestamps::forStorage).orElse(null),
        session.ticket().map(ByteString::array).orElse(null));
  }

  @Override
  public Optional<SessionRow> find(ByteString id) {
    return sql
        .query(
            "select * from sign_in_session where id = ?",
            SqlSessionRepository::row,
            List.of(id.array()))
        .stream()
        .findFirst();
  }

  @Override
  public void touch(ByteString id, Instant at) {
    sql.update(
        "update sign_in_session set seen_at = ? where id = ? and ended_at is null"
            + " and seen_at < ?",
        SqlTimestamps.forStorage(at),
        id.array(),
        SqlTimestamps.forStorage(at));
  }

  @Override
  public boolean end(ByteString id, Instant at) {
    return sql.update(
            "update sign_in_session set ended_at = ?, ticket = null"
                + " where id = ? and ended_at is null",
            SqlTimestamps.forStorage(at),
            id.array())
        > 0;
  }

  @Override
  public List<SessionRow> findActive(PersonId person) {
    return sql.query(
        "select * from sign_in_session where person = ? and ended_at is null"
            + " order by started_at desc, id",
        SqlSessionRepository::row,
        List.of(person.value()));
  }

  @Override
  public int deleteStartedBefore(Instant startedBefore) {
    return sql.update(
        "delete from sign_in_session where started_at < ?",
        SqlTimestamps.forComparison(startedBefore));
  }

  private static SessionRow row(ResultSet row) throws SQLException {
    return new SessionRow(
        ByteString.of(row.getBytes("id")),
        new PersonId(row.getString("person")),
        row.getTimestamp("started_at").toInstant(),
        row.getTimestamp("seen_at").toInstant(),
        Optional.ofNullable(row.getTimestamp("ended_at")).map(Timestamp::toInstant),
        Optional.ofNullable(row.getBytes("ticket")).map(ByteString::of));
  }
}
