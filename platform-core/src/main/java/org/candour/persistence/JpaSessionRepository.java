package org.candour.persistence;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.people.auth.SessionRepository;
import org.candour.application.people.auth.SessionRow;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.JpaSession;
import org.candour.proof.ByteString;

/** The JPA repository for web sessions. */
record JpaSessionRepository(JpaRowAccess rows) implements SessionRepository {

  @Override
  public void begin(SessionRow session) {
    rows.insert(new JpaSession(session));
  }

  @Override
  public Optional<SessionRow> find(ByteString id) {
    return rows.find("session.find", JpaSession.class, Map.of("id", id.array()))
        .map(JpaSession::row);
  }

  @Override
  public void touch(ByteString id, Instant at) {
    rows.executeUpdate("session.touch", Map.of("id", id.array(), "at", at));
  }

  @Override
  public boolean end(ByteString id, Instant at) {
    return rows.executeUpdate("session.end", Map.of("id", id.array(), "at", at)) > 0;
  }

  @Override
  public List<SessionRow> findActive(PersonId person) {
    return rows.list("session.active", JpaSession.class, Map.of("person", person.value())).stream()
        .map(JpaSession::row)
        .toList();
  }

  @Override
  public int deleteStartedBefore(Instant startedBefore) {
    return rows.executeUpdate(
        "session.deleteStartedBefore",
        Map.of("before", startedBefore.truncatedTo(ChronoUnit.MICROS)));
  }
}
